package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts jobs with {@code nonet up}, repeats the command after an edit, and replays both. */
class UpJobsIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String UP = "up jobs --key shop/word=hello --volume data=seed --json";

    /** Answers each connection with its rendered template. */
    private static final String SERVICE = """
            job "%1$s" {
              group "%1$s" {
                update {
                  min_healthy_time = "1s"
                }
                network {
                  port "tcp" {}
                }
                service {
                  name = "%1$s"
                  port = "tcp"
                  check {
                    type     = "tcp"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                volume "data" {
                  type   = "host"
                  source = "data"
                }
                task "%1$s" {
                  driver = "raw_exec"
                  template {
                    destination = "local/answer"
                    change_mode = "noop"
                    data        = <<-END
                      %2$s
                    END
                  }
                  config {
                    command = "perl"
                    args = [
                      "-MIO::Socket::INET", "-e",
                      "$SIG{PIPE} = 'IGNORE'; $s = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_tcp}, Listen => 9); while ($c = $s->accept) { print $c `cat local/answer`; close $c }"
                    ]
                  }
                }
              }
            }
            """;

    private static final String FAILING = """
            job "broken" {
              type = "batch"
              group "broken" {
                restart {
                  attempts = 0
                }
                reschedule {
                  attempts = 0
                }
                task "broken" {
                  driver = "raw_exec"
                  config {
                    command = "/bin/false"
                  }
                }
              }
            }
            """;

    private static final String FRONT = "{{ key \"shop/word\" }} {{ len (service \"store\") }}";

    private static final String ALLOCATIONS =
            "nomad job allocs -t '{{ range . }}{{ .ID }}/{{ .JobVersion }}{{ end }}' store";

    @TempDir
    static Path project;

    private static JsonNode first;
    private static String firstAnswer;
    private static JsonNode second;
    private static String before;
    private static String after;

    @BeforeAll
    static void startAndEdit() throws Exception {
        Files.writeString(project.resolve("nonet.yaml"), """
                name: kept-%d
                drivers: [raw_exec]
                layout: single
                """.formatted(
                        ProcessHandle.current().pid()));
        Files.writeString(Files.createDirectory(project.resolve("seed")).resolve("orders"), "seeded");
        Path jobs = Files.createDirectory(project.resolve("jobs"));
        Files.writeString(jobs.resolve("broken.nomad"), FAILING);
        Files.writeString(jobs.resolve("front.nomad"), SERVICE.formatted("front", FRONT));
        Files.writeString(jobs.resolve("store.nomad"), SERVICE.formatted("store", "stored"));
        try {
            first = new ObjectMapper().readTree(nonet(ExitCode.FAILED, UP));
            firstAnswer = answer(first, "front");
            before = inVolume(
                    ALLOCATIONS + "; grep -q seeded orders; echo paid > orders; consul kv put shop/word welcome >&2");

            Files.delete(jobs.resolve("broken.nomad"));
            Files.writeString(jobs.resolve("front.nomad"), SERVICE.formatted("front", FRONT + " again"));
            second = new ObjectMapper().readTree(nonet(ExitCode.OK, UP));
            // With grep, since a replay compares only exit codes.
            after = inVolume(
                    ALLOCATIONS
                            + "; grep paid orders; consul kv get shop/word | grep welcome; nomad job inspect front | grep -q again");
            nonet(ExitCode.UNUSABLE, UP + " --acl");
        } finally {
            nonet(ExitCode.OK, "down");
        }
    }

    @Test
    void theOtherJobsStayWhenOneFails() {
        assertThat(results(first))
                .containsOnly(entry("broken", "failed"), entry("store", "started"), entry("front", "started"));
    }

    @Test
    void aJobStartsAfterTheServiceThatItLooksUpAndAnswersOnThisHost() {
        assertThat(firstAnswer).isEqualTo("hello 1");
    }

    @Test
    void theSameCommandSubmitsOnlyTheChangedJob() {
        assertThat(results(second)).containsOnly(entry("store", "unchanged"), entry("front", "updated"));
        assertThat(before).isNotBlank();
        assertThat(after).startsWith(before + "\n");
    }

    @Test
    void theSameCommandKeepsKeysAndVolumes() {
        assertThat(after.lines()).contains("paid", "welcome");
    }

    @Test
    void theExportedScriptStartsTheJobs(@TempDir Path folder) throws Exception {
        assertThat(TestingReplay.runScript(folder, nonet(ExitCode.OK, "report --format sh")))
                .contains("all steps ended as recorded");
    }

    @Test
    void theExportedTestStartsTheJobs(@TempDir Path folder) throws Exception {
        assertThat(TestingReplay.runTest(folder, nonet(ExitCode.OK, "report --format java")))
                .contains("passed: 1");
    }

    private static Map<String, String> results(JsonNode printed) {
        Map<String, String> results = new LinkedHashMap<>();
        printed.path("jobs")
                .forEach(job ->
                        results.put(job.path("id").asText(), job.path("result").asText()));
        return results;
    }

    /** Reaches a service with the command that the table of services has for it. */
    private static String answer(JsonNode printed, String service) throws Exception {
        List<String> words = List.of(printed.path("services")
                .valueStream()
                .filter(row -> row.path("name").asText().equals(service))
                .findFirst()
                .orElseThrow()
                .path("command")
                .asText()
                .split(" "));
        TestingCommand forward =
                TestingCommand.start(project, words.subList(1, words.size()).toArray(String[]::new));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), portOf(forward))) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            return new String(socket.getInputStream().readAllBytes(), UTF_8).strip();
        } finally {
            forward.end();
        }
    }

    private static int portOf(TestingCommand forward) {
        return Integer.parseInt(forward.line("127.0.0.1:", LIMIT).substring("127.0.0.1:".length()));
    }

    private static String inVolume(String script) throws Exception {
        String enter = "cd $(nomad node status -self -t '{{ .HostVolumes.data.Path }}'); ";
        return run(ExitCode.OK, "exec", "node-0", "--", "sh", "-ec", enter + script);
    }

    private static String nonet(int exitCode, String line) throws IOException, InterruptedException {
        return run(exitCode, line.split(" "));
    }

    private static String run(int exitCode, String... words) throws IOException, InterruptedException {
        TestingCommand command = TestingCommand.start(project, words);
        command.requireExit(exitCode, LIMIT);
        return Files.readString(command.output()).strip();
    }
}
