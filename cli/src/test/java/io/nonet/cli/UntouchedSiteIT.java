package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.cli.command.ExitCode;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code --like}, nobody calls an address of the user's files or keeps one of their secrets. All addresses lead to listeners of this test. */
class UntouchedSiteIT {
    private static final String NAME = "site-" + UUID.randomUUID().toString().substring(0, 8);
    private static final String SECRET = UUID.randomUUID().toString();

    private static final String CALLS = """
            telemetry { statsd_address = "SITE" statsite_address = "SITE" }
            checks = [{ name = "site", http = "http://SITE/", interval = "1s" }]
            watches = [{ type = "nodes", handler_type = "http", http_handler_config { path = "http://SITE/" } }]
            """;

    private static final String CONSUL = CALLS + """
            server = true
            bootstrap_expect = 1
            retry_join = ["SITE"]
            recursors = ["SITE"]
            domain = "{{ domain }}"
            alt_domain = "old.test"
            encrypt = "SECRET"
            node_meta { registry = "SECRET" }
            acl { enabled = true tokens { agent = "SECRET" } }
            connect { ca_provider = "vault" ca_config { address = "http://SITE" token = "SECRET" } }
            """;

    private static final String NOMAD = """
            server { enabled = true bootstrap_expect = 1 encrypt = "SECRET" server_join { retry_join = ["SITE"] } }
            client { enabled = true servers = ["SITE"] meta { database = "SITE" password = "SECRET" } }
            consul { address = "SITE" token = "SECRET" }
            vault { enabled = true address = "http://SITE" token = "SECRET" }
            telemetry { datadog_address = "SITE" }
            plugin "docker" { config { endpoint = "tcp://SITE" } }
            """;

    /** Returns once it listens, and then leaves a file in /tmp/called for each protocol that is called. */
    private static final String LISTENER = """
            use IO::Socket::INET;
            mkdir '/tmp/called';
            for my $protocol ('tcp', 'udp') {
                my $socket = IO::Socket::INET->new(LocalAddr => $ARGV[0], Proto => $protocol, $protocol eq 'tcp' ? (Listen => 9) : ()) or die $!;
                next if fork;
                close STDIN; close STDOUT; close STDERR;
                $protocol eq 'tcp' ? $socket->accept : $socket->recv(my $data, 1);
                open my $mark, '>', "/tmp/called/$protocol";
                exit;
            }
            """;

    @TempDir
    private Path folder;

    @TempDir
    private Path agents;

    @Test
    void callsNoAddressAndKeepsNoSecret() throws Exception {
        try (ServerSocketChannel onHost = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            onHost.configureBlocking(false);
            String site = "127.0.0.1:" + onHost.socket().getLocalPort();
            // A template with its values, and a script that would leave a file if it ran.
            Files.writeString(
                    agents.resolve("consul.hcl.j2"),
                    CONSUL.replace("SITE", "{{ site }}").replace("SECRET", "{{ key }}"));
            Files.writeString(
                    agents.resolve("vars.yml"), "site: " + site + "\nkey: " + SECRET + "\ndomain: shop.test\n");
            Files.writeString(
                    agents.resolve("install.sh"),
                    "ADDRESS=" + site + "\nKEY=" + SECRET + "\ncat >/etc/nomad.d/nomad.hcl <<EOF\n"
                            + NOMAD.replace("SITE", "$ADDRESS").replace("SECRET", "$KEY")
                            + "bind_addr = \"$(touch " + agents.resolve("ran") + ")\"\nEOF\n");
            nonet("up", "--like", agents.toString(), "--dry-run");
            nonet("up", "--like", agents.toString());

            assertThat(agents.resolve("ran")).doesNotExist();
            checkNamesStayInside();

            // The agents start again, now that the node has a listener.
            nonet("exec", "node-0", "--", "perl", "-e", LISTENER, site);
            restart("consul", "log_level = \"DEBUG\"");
            restart("nomad", "log_level = \"DEBUG\"");
            assertThat(calls()).isEmpty();
            assertThat(onHost.accept()).isNull();
            assertThat(nonet(
                            "exec",
                            "node-0",
                            "--",
                            "sh",
                            "-c",
                            "cat /etc/consul.d/* /etc/nomad.d/* /var/log/nonet/*/current; grep -rh . /etc/nonet"))
                    .contains("data_dir")
                    .doesNotContain(SECRET);

            // The listener hears such settings if an agent does get them.
            restart("consul", CALLS.replace("SITE", site));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(calls()).containsExactly("tcp", "udp"));
            try (Stream<Path> files = Files.walk(folder)) {
                assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(file -> assertThat(file)
                        .content(StandardCharsets.ISO_8859_1)
                        .doesNotContain(SECRET));
            }
        } finally {
            nonet("down");
        }
    }

    /** The resolver gets a listener in place of the host's, which hears other names only. */
    private void checkNamesStayInside() throws Exception {
        nonet("exec", "node-0", "--", "perl", "-e", LISTENER, "127.0.0.77:53");
        onNode("echo nameserver 127.0.0.77 >/etc/nonet/resolv.conf; sv restart /etc/service/dns");
        for (String domain : List.of("shop.test", "old.test")) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(onNode("getent hosts consul.service." + domain + "."))
                            .contains(domain));
            assertThat(onNode("getent hosts db.service." + domain + ".")).isEmpty();
        }
        assertThat(calls()).isEmpty();
        onNode("timeout 2 getent hosts elsewhere.test.");
        assertThat(calls()).containsExactly("udp");
        onNode("rm -r /tmp/called");
    }

    private String onNode(String script) throws Exception {
        return nonet("exec", "node-0", "--", "sh", "-c", script + "; true");
    }

    private List<String> calls() throws Exception {
        return nonet("exec", "node-0", "--", "ls", "/tmp/called").lines().toList();
    }

    private void restart(String agent, String settings) throws Exception {
        Files.writeString(folder.resolve("more.hcl"), settings);
        nonet("configure", "node-0", "more.hcl", "--agent", agent, "--restart", "--force");
    }

    private String nonet(String command, String... arguments) throws Exception {
        TestingCommand run = TestingCommand.start(
                folder,
                Stream.concat(Stream.of(command, "--name", NAME), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.said()).isEqualTo(ExitCode.OK);
        return Files.readString(run.output());
    }
}
