package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Stands for production: a server that every container can reach unless something refuses that. It listens at the engine's address in a
 * network of its own, answers HTTP, and notes all that arrives.
 */
final class TestingSite implements AutoCloseable {
    static final int PORT = 8080;

    /** Prints a line for each connection, with its first line, and for each datagram. */
    static final String SERVER = """
            use IO::Socket::INET;
            $| = 1;
            $SIG{CHLD} = 'IGNORE';
            my $udp = IO::Socket::INET->new(LocalAddr => $ARGV[0], Proto => 'udp') or die $!;
            my $tcp = IO::Socket::INET->new(LocalAddr => $ARGV[0], Listen => 64, ReuseAddr => 1) or die $!;
            print "listening\\n";
            unless (fork) { print "udp ", $_ =~ s/[^ -~]//gr, "\\n" while $udp->recv($_, 999) }
            while (1) {
                my $caller = $tcp->accept or next;
                next if fork;
                sysread $caller, my $data, 9999;
                print "tcp ", $data =~ /^\\x16/ ? 'TLS' : $data =~ s/[^ -~].*//sr, "\\n";
                print $caller "HTTP/1.0 200 OK\\r\\nContent-Length: 5\\r\\n\\r\\nhello";
                exit;
            }
            """;

    final String address;

    private final String name = "nonet-site-" + UUID.randomUUID().toString().substring(0, 8);
    private int taken;

    TestingSite() {
        docker("network", "create", "--internal", name);
        address = docker("network", "inspect", "--format", "{{(index .IPAM.Config 0).Gateway}}", name)
                .strip();
        String image = "nonet/machine:consul-" + Versions.DEFAULT.consul() + "-nomad-" + Versions.DEFAULT.nomad();
        docker("run", "-d", "--name", name, "--network=host", "--entrypoint=perl", image, "-e", SERVER, endpoint());
        await().atMost(Duration.ofSeconds(30)).until(() -> !calls().isEmpty());
    }

    String endpoint() {
        return address + ":" + PORT;
    }

    /** What has arrived since the last call of this method, such as {@code tcp GET / HTTP/1.1}. */
    List<String> calls() {
        List<String> all = docker("logs", name).lines().toList();
        List<String> fresh = all.subList(taken, all.size());
        taken = all.size();
        return fresh;
    }

    @Override
    public void close() {
        docker("rm", "--force", name);
        docker("network", "rm", name);
    }

    private static String docker(String... arguments) {
        try {
            Process docker = new ProcessBuilder(Stream.concat(Stream.of("docker"), Stream.of(arguments))
                            .toList())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(docker.getInputStream().readAllBytes(), UTF_8);
            assertThat(docker.onExit().join().exitValue()).as(output).isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
