package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet try} on several clusters at once. */
@Tag("alone")
class SideBySideIT {
    /** Both instances are behind one Consul agent, and are updated at once. */
    private static final String JOB = """
            job "web" {
              group "web" {
                count = 2
                update { max_parallel = 2 }
                constraint {
                  attribute = "${attr.unique.hostname}"
                  value     = "only"
                }
                network {
                  port "http" {}
                }
                service {
                  name = "web"
                  port = "http"
                  check {
                    type     = "http"
                    path     = "/"
                    interval = "2s"
                    timeout  = "2s"
                  }
                }
                task "web" {
                  driver = "raw_exec"
                  config { command = "/opt/web" }
                }
              }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void aSharedRoundThatHurtsAndARoundOnAStalledHostAreRepeatedByThemselves() throws Exception {
        Files.writeString(folder.resolve("job.nomad"), JOB);
        TestingCommand command = TestingCommand.start(
                folder,
                "try job.nomad --stand-ins --json --verbose --parallel 2 --against rolling-update,lost-consul-agent,lost-nomad-leader"
                        .split(" ", -1));
        try {
            Awaitility.await("the update")
                    .atMost(Duration.ofMinutes(5))
                    .until(command::said, said -> said.contains("submit a new version"));
            String stall = "kill -STOP $0 && sleep 3; kill -CONT $0";
            assertThat(new ProcessBuilder(
                                    "sh",
                                    "-c",
                                    stall,
                                    Long.toString(command.process().pid()))
                            .start()
                            .waitFor())
                    .isZero();
            assertThat(command.process().waitFor(10, TimeUnit.MINUTES))
                    .as("it has ended")
                    .isTrue();
        } finally {
            command.end();
        }

        assertThat(command.exitCode()).as(command.said()).isEqualTo(ExitCode.FAILED);
        JsonNode rows = new ObjectMapper().readTree(command.output().toFile()).path("disturbances");
        assertThat(rows)
                .as(command.said())
                .extracting(row -> row.path("survived").asText())
                .containsExactly("false", "false", "true");
        assertThat(rows).allMatch(row -> row.path("togetherWith").isEmpty());
        assertThat(rows.at("/0/run").asText()).endsWith("try-web-cluster-3");
        assertThat(folder.resolve("runs").resolve(rows.at("/1/run").asText()).resolve("nodes"))
                .isNotEmptyDirectory();
        assertThat(folder.resolve("runs/latest").toRealPath().toString()).endsWith("try-web");
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }
}
