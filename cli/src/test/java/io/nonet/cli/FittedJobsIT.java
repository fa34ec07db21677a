package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet try} with job files that the default cluster cannot run. */
class FittedJobsIT {
    private static final String WEB = """
            job "web" {
              datacenters = ["home"]
              group "web" {
                count          = %d
                shutdown_delay = "3s"
                migrate { min_healthy_time = "1s" }
                update { min_healthy_time = "1s" }
                constraint {
                  attribute = "${%s}"
                  value     = "%s"
                }
                network {
                  port "http" { static = 8080 }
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
    void aJobWithEveryKindOfDemandBecomesHealthyAndFitsTheSavedCluster() throws Exception {
        try (InputStream job = FittedJobsIT.class.getResourceAsStream("/jobs/demanding.nomad")) {
            Files.copy(job, folder.resolve("job.nomad"));
        }

        JsonNode fitted = run(ExitCode.OK, "", "job.nomad --stand-ins --against none --save-topology saved.yaml");
        JsonNode dry = run(ExitCode.OK, "", "job.nomad --stand-ins --dry-run --config saved.yaml");

        assertThat(fitted.path("result").asText()).isEqualTo("healthy");
        assertThat(fitted.path("survived").isNull()).isTrue();
        assertThat(fitted.path("madeUp").toString()).contains("variable limits", "app/n", "a.tgz", "/srv/app");
        assertThat(fitted.path("notChecked").toString()).contains("CSI", "stand-ins");
        assertThat(dry.at("/jobs/0/canRun").asBoolean()).isTrue();
    }

    @Test
    void aJobFromStandardInputSurvivesADrainOnASpareClient() throws Exception {
        JsonNode result =
                run(ExitCode.OK, WEB.formatted(3, "meta.zone", "dmz"), "- --stand-ins --against drained-client");

        assertThat(result.path("assumed").toString()).contains("home", "zone=dmz", "4 clients");
        assertThat(result.at("/disturbances/0/requests").asInt()).isPositive();
    }

    @Test
    void aPinnedJobDoesNotSurviveTheDrainOfItsHostAndIsToldWhy() throws Exception {
        JsonNode drain = run(
                        ExitCode.FAILED,
                        WEB.formatted(1, "attr.unique.hostname", "Pi_4"),
                        "- --stand-ins --against drained-client")
                .at("/disturbances/0");

        assertThat(drain.path("findings").findValuesAsText("id")).contains("pinned");
        assertThat(drain.path("advice").findValuesAsText("stanza")).doesNotContain("count");
    }

    /** The topology is given, so the volume is added to the running cluster. */
    @Test
    void aSingleInstanceIsPinnedByTheHostVolumeThatNonetMakes() throws Exception {
        Files.writeString(folder.resolve("given.yaml"), "datacenter: home\noffline: true\n");
        String job = WEB.formatted(1, "attr.kernel.name", "linux").replace("network {", """
                volume "data" {
                  type   = "host"
                  source = "db"
                }
                network {""");

        JsonNode result = run(ExitCode.FAILED, job, "- --stand-ins --config given.yaml --against drained-client");

        assertThat(result.at("/disturbances/0/findings").findValuesAsText("id")).contains("pinned");
        assertThat(result.path("notChecked").toString()).contains("db=each");
    }

    @Test
    void instancesOnDifferentClientsSeeOneFolderOnlyIfItIsShared() throws Exception {
        // Each instance ends well once it sees the files of both.
        String job = """
                job "meet" {
                  type = "batch"
                  group "g" {
                    count = 2
                    constraint { distinct_hosts = true }
                    restart { attempts = 0 }
                    reschedule { attempts = 0 }
                    task "t" {
                      driver = "raw_exec"
                      config {
                        command = "timeout"
                        args    = ["15", "sh", "-c", "cd /mnt/nas && [ -e given ] && touch $NOMAD_ALLOC_INDEX && until ls 0 1; do sleep 0.2; done"]
                      }
                    }
                  }
                }
                """;
        Files.writeString(Files.createDirectory(folder.resolve("nas")).resolve("given"), "");
        String options = "- --against none --layout three --volume /mnt/nas=nas";

        run(ExitCode.OK, job, options + " --volume-on /mnt/nas=shared");
        assertThat(run(ExitCode.FAILED, job, options).path("result").asText()).isEqualTo("not healthy");
    }

    @Test
    void aDryRunNamesAllThatEachFileLacks() throws Exception {
        Path below = Files.createDirectories(folder.resolve("jobs/below"));
        Files.writeString(
                below.resolve("a.nomad"),
                "variable \"n\" {}\n"
                        + WEB.formatted(1, "attr.kernel.name", "windows")
                                .replace("raw_exec", "qemu")
                                .replace("count          = 1", "count = var.n"));
        Files.writeString(
                below.resolve("b.nomad.j2"), WEB.formatted(1, "meta.a", "b").replace("8080", "{{ port }}"));
        Files.writeString(
                below.resolve("c.nomad"), WEB.formatted(2, "meta.a", "b").replace("shutdown_delay = \"3s\"", ""));
        Files.writeString(
                below.resolve("d.nomad"), WEB.formatted(2, "meta.a", "b").replace("\"2s\"", "\"1ms\""));

        JsonNode jobs = run(ExitCode.FAILED, "", "--dry-run jobs").path("jobs");

        assertThat(jobs).extracting(job -> job.path("canRun").asBoolean()).containsExactly(false, false, true, false);
        assertThat(jobs.at("/0/missing").toString()).contains("windows", "qemu", "--var");
        // The advice takes the one that this computer has.
        assertThat(jobs.at("/1/missing").toString()).containsAnyOf("jinja2 ", "ansible ");
        assertThat(jobs.at("/2/advice").findValuesAsText("stanza")).containsExactly("shutdown_delay");
        assertThat(folder.resolve("runs")).doesNotExist();
    }

    @Test
    void anInvalidJobIsRefusedBeforeALaunch() throws Exception {
        Files.writeString(
                folder.resolve("quick.nomad"), WEB.formatted(1, "meta.a", "b").replace("\"2s\"", "\"1ms\""));
        // Only a server knows that a sidecar needs a bridge.
        Files.writeString(
                folder.resolve("mesh.nomad"),
                WEB.formatted(1, "meta.a", "b").replace("check {", "connect {\nsidecar_service {}\n}\ncheck {"));

        for (Map.Entry<String, String> file :
                Map.of("quick.nomad", "1ms", "mesh.nomad", "requires bridge").entrySet()) {
            TestingCommand command = TestingCommand.start(folder, "try", file.getKey(), "--stand-ins");
            try {
                assertThat(command.exitCode()).as(command.said()).isEqualTo(ExitCode.USAGE);
            } finally {
                command.end();
            }
            assertThat(command.said()).contains(file.getKey(), file.getValue());
        }
        assertThat(folder.resolve("runs")).doesNotExist();
    }

    private JsonNode run(int exitCode, String input, String options) throws Exception {
        TestingCommand command = TestingCommand.start(folder, ("try --json " + options).split(" ", -1));
        try {
            try (OutputStream in = command.process().getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            }
            assertThat(command.process().waitFor(10, TimeUnit.MINUTES))
                    .as("it has ended")
                    .isTrue();
        } finally {
            command.end();
        }
        assertThat(command.exitCode()).as(command.said()).isEqualTo(exitCode);
        return new ObjectMapper().readTree(command.output().toFile());
    }
}
