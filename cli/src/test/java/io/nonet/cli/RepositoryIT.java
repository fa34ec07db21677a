package io.nonet.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.trial.internal.git.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repository of jobs on real clusters: from {@code nonet init} to the line of a bad change. */
class RepositoryIT {
    /** All have the same id and the same static port, so none may meet another. */
    private static final String JOB = """
            job "web" {
              type = "system"
              group "web" {
                network {
                  port "http" { static = 8080 }
                }
                service {
                  name = "web"
                  port = "http"
                }
                task "web" {
                  driver = "exec"
                  config { command = "/opt/web" }
                }
              }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void startsGreenOnOneClusterAndFailsOnlyTheChangedJobAtItsLine() throws Exception {
        Files.createDirectory(folder.resolve("jobs"));
        for (String name : List.of("a", "b", "c")) {
            Files.writeString(folder.resolve("jobs/" + name + ".nomad"), JOB);
        }
        Files.writeString(folder.resolve("jobs/old.nomad"), JOB.replace("type =", "kind ="));
        run(ExitCode.OK, "init");
        assertThat(run(ExitCode.FAILED, "try", "a"))
                .as("its own program runs")
                .content()
                .contains("/opt/web");
        Path file = folder.resolve("nonet.yaml");
        Files.writeString(file, Files.readString(file).replace("\ndefaults:\n", "\ndefaults:\n  stand-ins: true\n"));
        git("init", "--quiet");
        git("add", "jobs", "nonet.yaml");
        git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "--quiet", "--message=all");

        JsonNode green = json(run(ExitCode.OK, "try", "--parallel", "1", "--json"));

        assertThat(green.path("jobs"))
                .extracting(job -> job.path("status").asText())
                .containsExactly("accepted", "stand-ins only", "stand-ins only", "stand-ins only");
        assertThat(launchesOfRuns()).containsExactlyInAnyOrder(true, true, false, false);

        Files.writeString(folder.resolve("jobs/b.nomad"), JOB.replace("port = \"http\"", "port = \"www\""));
        JsonNode red = json(run(ExitCode.FAILED, "try", "--changed", "HEAD", "--sarif", "out.sarif", "--json"));

        assertThat(red.path("jobs"))
                .extracting(job -> job.path("name").asText())
                .containsExactly("b");
        JsonNode place = json(folder.resolve("out.sarif")).at("/runs/0/results/0/locations/0/physicalLocation");
        assertThat(place.at("/artifactLocation/uri").asText()).isEqualTo("jobs/b.nomad");
        assertThat(place.at("/region/startLine").asInt()).isEqualTo(9);
    }

    @Test
    void noJobFindsTheKeysOrFilesOfAnEarlierOne() throws Exception {
        String job = """
                job "once" {
                  type = "batch"
                  group "once" {
                    restart { attempts = 0 }
                    reschedule { attempts = 0 }
                    task "once" {
                      driver = "%s"
                      template {
                        destination = "local/run"
                        data        = "%s"
                      }
                      config {
                        command = "/bin/sh"
                        args    = ["local/run"]
                      }
                    }
                  }
                }
                """;
        Files.writeString(folder.resolve("key.nomad"), job.formatted("exec", "test {{ key `mine` }} = first"));
        Files.writeString(
                folder.resolve("no-key.nomad"), job.formatted("exec", "test {{ keyOrDefault `mine` `none` }} = none"));
        Files.writeString(folder.resolve("file.nomad"), job.formatted("raw_exec", "mkdir /mine"));
        Files.writeString(folder.resolve("nonet.yaml"), """
                layout: single
                jobs:
                  key: {files: key.nomad, key: {mine: first}}
                  no-key: {files: no-key.nomad}
                  file: {files: file.nomad}
                  no-file: {files: file.nomad}
                """);

        run(ExitCode.OK, "try", "--parallel", "1");

        assertThat(launchesOfRuns()).containsExactlyInAnyOrder(true, false, false, true);
    }

    /** A check inherits the command's environment, and can read the repository's files. */
    @Test
    void aCheckThatPrintsTheSecretOfAnotherJobDoesNotGiveItAway() throws Exception {
        String secret = "hunter2-of-another-job";
        Files.writeString(folder.resolve("password"), secret);
        Files.writeString(folder.resolve("sleeper.nomad"), """
                job "sleeper" {
                  update { min_healthy_time = "1s" }
                  task "sleep" {
                    driver = "raw_exec"
                    restart { delay = "1s" }
                    config {
                      command = "sleep"
                      args    = ["9999"]
                    }
                  }
                }
                """);
        Files.writeString(folder.resolve("nonet.yaml"), """
                layout: single
                jobs:
                  checked:
                    files: sleeper.nomad
                    against: killed-task
                    check: '[ $NONET_PHASE = before ] || { echo "no $((6 * 7)) for $(cat password)"; exit 1; }'
                  other: {files: sleeper.nomad, secret: {kv/a/b: {file: password}}}
                """);

        Path output =
                run(ExitCode.FAILED, "try", "checked", "--sarif", "a.sarif", "--junit", "a.xml", "--markdown", "a.md");

        assertThat(output).content().contains("no 42 for [redacted]");
        try (Stream<Path> files = Files.find(folder, Integer.MAX_VALUE, (any, file) -> file.isRegularFile())) {
            assertThat(files.filter(file -> !file.endsWith("password")))
                    .anyMatch(file -> file.endsWith("run.json"))
                    .allSatisfy(file -> assertThat(file).content(ISO_8859_1).doesNotContain(secret));
        }
    }

    /** Whether each run has launched its cluster. */
    private List<Boolean> launchesOfRuns() throws IOException {
        try (Stream<Path> files = Files.find(folder.resolve("runs"), 2, (file, any) -> file.endsWith("run.json"))) {
            return files.map(file -> InputFile.text(file).contains("a new cluster"))
                    .toList();
        }
    }

    /** Returns the file with its output. */
    private Path run(int exitCode, String... arguments) throws IOException, InterruptedException {
        TestingCommand command = TestingCommand.start(folder, arguments);
        command.requireExit(exitCode, Duration.ofMinutes(10));
        return command.output();
    }

    private void git(String... arguments) {
        assertThat(new Git(folder, Map.of("GIT_CONFIG_GLOBAL", "/dev/null"))
                        .run(arguments)
                        .hasSucceeded())
                .isTrue();
    }

    private static JsonNode json(Path file) throws IOException {
        return new ObjectMapper().readTree(file.toFile());
    }
}
