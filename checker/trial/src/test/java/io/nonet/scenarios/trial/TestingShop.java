package io.nonet.scenarios.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.trial.JobCheck.Moment;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;

/** Writes job files with one group, whose task is a small web server. Each method changes the job and returns it. */
public final class TestingShop {
    /**
     * {@code /health} always succeeds. Other paths fail during the warm-up. {@code /write} appends to a file, {@code /read} tells its size,
     * and {@code /backend} connects to the next of the addresses that the server read at its start. It reads only from a connection that has
     * data, since a caller that loses its power never closes its own.
     */
    private static final String SERVER = """
            use IO::Select;
            use IO::Socket::INET;
            $SIG{PIPE} = 'IGNORE';
            $ready = time + $ENV{WARM_UP};
            $orders = "$ENV{NOMAD_ALLOC_DIR}/data/orders";
            @backends = split ' ', `cat $ENV{NOMAD_TASK_DIR}/backends`;
            sleep $ENV{START_UP};
            $server = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_http}, Listen => 99, ReuseAddr => 1) or die $!;
            $open = IO::Select->new($server);
            while (1) {
              for $client ($open->can_read) {
                $open->add(scalar $server->accept), next if $client == $server;
                $open->remove($client);
                sysread $client, $_, 9999;
                $good = m{ /health} || time >= $ready;
                $good &&= IO::Socket::INET->new(PeerAddr => $backends[$turn++ % @backends], Timeout => 0.2) if m{ /backend};
                if (m{ /write}) { open F, '>>', $orders; print F 'x'; close F }
                $count = open(F, '<', $orders) ? read(F, $all, 1e7) : 0;
                close F;
                print $client 'HTTP/1.0 ', $good ? 200 : 503, " X\\r\\n\\r\\n", $count;
                close $client;
              }
            }
            """;

    private static final String HTTP_CHECK = "type = \"http\"\npath = \"/health\"";

    private final String name;
    private final int count;
    private final StringBuilder group = new StringBuilder();
    private final StringBuilder task = new StringBuilder();
    private Optional<String> service = Optional.of("");
    private String check = HTTP_CHECK;
    private String port = "";
    private int warmUp;
    private int startUp;

    private TestingShop(String name, int count) {
        this.name = name;
        this.count = count;
    }

    /** A sound job whose group and service have its name. */
    static TestingShop job(String name, int count) {
        return new TestingShop(name, count);
    }

    TestingShop inGroup(String lines) {
        group.append(lines).append('\n');
        return this;
    }

    TestingShop inService(String lines) {
        service = Optional.of(lines);
        return this;
    }

    TestingShop withoutService() {
        service = Optional.empty();
        return this;
    }

    TestingShop withTcpCheck() {
        check = "type = \"tcp\"";
        return this;
    }

    TestingShop withStaticPort() {
        port = "static = 8080";
        return this;
    }

    /** Its check passes this many seconds before it is ready. */
    TestingShop warmingUp(int seconds) {
        warmUp = seconds;
        return this;
    }

    /** It listens a second after its start, and gets the addresses of a service from a template with this {@code change_mode}. */
    TestingShop lookingUp(String backend, String changeMode) {
        startUp = 1;
        task.append("""
                template {
                  destination = "local/backends"
                  data        = "{{ range service `%s` }}{{ .Address }}:{{ .Port }} {{ end }}"
                  change_mode = "%s"
                  splay       = "0s"
                }
                """.formatted(backend, changeMode));
        return this;
    }

    JobFile file() {
        String block = service.map(lines -> """
                service {
                  name = "%s"
                  port = "http"
                  %s
                  check {
                    %s
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                """.formatted(name, lines, check)).orElse("");
        return new JobFile(
                name + ".nomad", """
                job "%1$s" {
                  datacenters = ["dc1"]
                  update {
                    max_parallel     = 1
                    min_healthy_time = "1s"
                  }
                  migrate {
                    min_healthy_time = "1s"
                  }
                  group "%1$s" {
                    count          = %2$d
                    shutdown_delay = "2s"
                    spread {
                      attribute = "${node.unique.name}"
                    }
                    restart {
                      delay = "1s"
                    }
                    network {
                      port "http" {
                        %3$s
                      }
                    }
                    %4$s
                    task "server" {
                      driver = "raw_exec"
                      config {
                        command = "perl"
                        args    = ["${NOMAD_TASK_DIR}/server.pl"]
                      }
                      env {
                        WARM_UP  = %5$d
                        START_UP = %6$d
                      }
                      %7$s
                      template {
                        destination = "local/server.pl"
                        data        = <<END
                %8$s
                END
                      }
                    }
                  }
                }
                """.formatted(name, count, port, block + group, warmUp, startUp, task, SERVER));
    }

    /** The body of the answer to a request of a check; fails unless it is good. */
    static String get(Moment moment, String service, String path) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(moment.services().get(service));
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertThat(answer).startsWith("HTTP/1.0 200");
            return answer.substring(answer.lastIndexOf('\n') + 1);
        }
    }
}
