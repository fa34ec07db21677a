package io.nonet.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Two folders with the files of all four roles, and a job that looks itself up by Consul's DNS for each request. */
record TestingChange(Path folder, int consulServers) {
    private static final String JOB = """
            job "front" {
              datacenters = ["dc1"]
              update { min_healthy_time = "1s" }
              group "front" {
                count          = 2
                shutdown_delay = "1s"
                network {
                  port "http" {}
                }
                service {
                  name = "front"
                  port = "http"
                  check {
                    type     = "http"
                    path     = "/health"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                task "front" {
                  driver = "raw_exec"
                  config {
                    command = "perl"
                    args    = ["${NOMAD_TASK_DIR}/front.pl"]
                  }
                  template {
                    destination = "local/front.pl"
                    data        = <<-END
                      use IO::Socket::INET;
                      $SIG{PIPE} = 'IGNORE';
                      my $server = IO::Socket::INET->new(LocalAddr => $ENV{NOMAD_ADDR_http}, Listen => 64, ReuseAddr => 1) or die;
                      while (my $caller = $server->accept) {
                        my $request = do { local $/ = "\\r\\n\\r\\n"; <$caller> };
                        my $status = $request =~ /health/ || gethostbyname('front.service.consul') ? 200 : 502;
                        print $caller "HTTP/1.0 $status X\\r\\nContent-Length: 0\\r\\n\\r\\n";
                      }
                    END
                  }
                }
              }
            }
            """;

    /** Both have more text for each file whose name begins with a key. A single quotation mark stands for a double one. */
    String rehearse(int exitCode, Map<String, String> today, Map<String, String> next, String... more)
            throws Exception {
        return rehearse(JOB, exitCode, today, next, more);
    }

    /** With a job that answers by itself. */
    String rehearseWithoutLookups(int exitCode, Map<String, String> today, Map<String, String> next) throws Exception {
        return rehearse(JOB.replace("gethostbyname('front.service.consul')", "1"), exitCode, today, next);
    }

    private String rehearse(
            String job, int exitCode, Map<String, String> today, Map<String, String> next, String... more)
            throws Exception {
        Files.writeString(folder.resolve("front.nomad"), job);
        write("today", today);
        write("next", next);
        Stream<String> words = Stream.of(
                "rehearse",
                "front.nomad",
                "--request",
                "front GET /",
                "--like",
                "today",
                "--to",
                "next",
                "--offline",
                "--verbose");
        TestingCommand run = TestingCommand.start(
                folder, Stream.concat(words, Stream.of(more)).toArray(String[]::new));
        run.requireExit(exitCode, Duration.ofMinutes(12));
        return run.printed().replaceFirst("(?s).*\nResult:", "").replaceAll("\\s+", " ");
    }

    private void write(String name, Map<String, String> more) throws IOException {
        Map<String, String> files = Map.of(
                "consul-server",
                "server = true\nbootstrap_expect = " + consulServers + "\nperformance { raft_multiplier = 1 }\n",
                "consul-client",
                "retry_join = [\"192.0.2.1\"]\n",
                "nomad-server",
                RehearsalIT.SERVER,
                "nomad-client",
                RehearsalIT.CLIENT);
        Path agents = Files.createDirectories(folder.resolve(name));
        for (Map.Entry<String, String> file : files.entrySet()) {
            StringBuilder text = new StringBuilder(file.getValue());
            more.forEach((beginning, own) ->
                    text.append(file.getKey().startsWith(beginning) ? own.replace('\'', '"') + "\n" : ""));
            text.append(text.indexOf("data_dir") < 0 ? "data_dir = \"/opt/data\"\n" : "");
            Files.writeString(agents.resolve(file.getKey() + ".hcl"), text);
        }
    }
}
