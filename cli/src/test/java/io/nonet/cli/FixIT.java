package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet try --fix} on real clusters. */
class FixIT {
    private static final String SECRET = "only-in-the-file-7f3a";

    /** A single instance that Nomad restarts only after 12 s. It reads a file from its own folder. */
    private static final String JOB = """
            job "cache" {
              update { min_healthy_time = "1s" }
              group "cache" {
                network {
                  port "db" {}
                }
                service {
                  name = "cache"
                  port = "db"
                  check {
                    type     = "tcp"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                task "cache" {
                  driver = "raw_exec"
                  # only-in-the-file-7f3a
                  restart { delay = "12s" }
                  config { command = trimspace(file("command.txt")) }
                }
              }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void writesTheChangeWithWhichTheJobSurvives() throws Exception {
        Path file =
                Files.writeString(Files.createDirectory(folder.resolve("jobs")).resolve("cache.nomad"), JOB);
        Files.writeString(file.resolveSibling("command.txt"), "/opt/cache\n");
        Files.writeString(file.resolveSibling("nonet.yaml"), """
                layout: three
                jobs:
                  cache: {files: cache.nomad, stand-ins: true, against: killed-task}
                """);
        TestingCommand command = TestingCommand.start(
                folder, "try cache --config jobs/nonet.yaml --max-outage 10s --fix --write --json".split(" ", -1));
        command.requireExit(ExitCode.OK, Duration.ofMinutes(10));
        assertThat(file).hasContent(JOB.replace("12s", "1s"));
        JsonNode json = new ObjectMapper().readTree(command.output().toFile());
        assertThat(json.at("/fix/before/result").asText()).isEqualTo("not survived");
        assertThat(json.path("result").asText()).isEqualTo("survived");
        assertThat(json.at("/fix/diff").asText())
                .startsWith("--- a/jobs/cache.nomad\n")
                .contains(SECRET);
        try (Stream<Path> saved = Files.walk(file.resolveSibling("runs"))) {
            assertThat(saved.filter(one -> one.toString().matches(".*\\.(json|html|md|xml)")))
                    .isNotEmpty()
                    .allSatisfy(one -> assertThat(one).content().doesNotContain(SECRET));
        }
    }
}
