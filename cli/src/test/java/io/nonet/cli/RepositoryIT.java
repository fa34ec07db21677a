package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.Git;
import io.nonet.cli.command.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
        git("init", "--quiet");
        git("add", "jobs", "nonet.yaml");
        git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "--quiet", "--message=all");

        JsonNode green = json(run(ExitCode.OK, "try", "--parallel", "1", "--json"));

        assertThat(green.path("jobs"))
                .extracting(job -> job.path("status").asText())
                .containsExactly("accepted", "passed", "passed", "passed");
        assertThat(launchesOfRuns()).containsExactlyInAnyOrder(true, false, false);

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
        try {
            assertThat(command.process().waitFor(10, TimeUnit.MINUTES))
                    .as("it has ended")
                    .isTrue();
        } finally {
            command.end();
        }
        assertThat(command.exitCode())
                .as(command.said() + Files.readString(command.output()))
                .isEqualTo(exitCode);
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
