package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes whose outcome is known, one of each kind. */
class RehearsalIT {
    static final String SERVER = "server {\n  enabled = true\n  bootstrap_expect = 1\n}\n";
    static final String CLIENT = """
            client {
              enabled = true
              servers = ["192.0.2.1"]
              meta { zone = "north" }
            }
            plugin "raw_exec" { config { enabled = true } }
            """;

    private static final String JOB = """
            job "desk" {
              datacenters = ["dc1"]
              constraint {
                attribute = "${meta.zone}"
                value     = "north"
              }
              update { min_healthy_time = "1s" }
              migrate { min_healthy_time = "1s" }
              group "desk" {
                count          = 2
                shutdown_delay = "1s"
                network {
                  port "http" {}
                }
                service {
                  name     = "desk"
                  port     = "http"
                  provider = "nomad"
                  check {
                    type     = "http"
                    path     = "/"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                task "desk" {
                  driver = "raw_exec"
                  config {
                    command = "/usr/sbin/nginx"
                    args    = ["-e", "stderr", "-c", "${NOMAD_TASK_DIR}/nginx.conf"]
                  }
                  template {
                    destination = "local/nginx.conf"
                    data        = "daemon off; pid {{ env `NOMAD_TASK_DIR` }}/pid; events {} http { access_log off; server { listen {{ env `NOMAD_PORT_http` }}; return 200; } }"
                  }
                  # more
                }
              }
            }
            """;

    private static final String BATCH = """
            job "sum" {
              datacenters = ["dc1"]
              type        = "batch"
              group "sum" {
                task "sum" {
                  driver = "raw_exec"
                  config { command = "/bin/true" }
                }
              }
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeToday() throws IOException {
        Files.writeString(folder.resolve("desk.nomad"), JOB);
        write("today", SERVER, CLIENT);
    }

    @Test
    void whatNeedsNoLaunchIsNeverSafe() throws Exception {
        write("typo", SERVER.replace("}", "  heartbeat_grase = \"1m\"\n}"), CLIENT);
        write("moved", SERVER, CLIENT.replace("192.0.2.1", "192.0.2.77"));
        Files.writeString(Files.createDirectory(folder.resolve("cut")).resolve("nomad.snap"), "half");

        write("mixed", SERVER, CLIENT.replace("192.0.2.1", "192.0.2.77") + "client { gc_interval = \"5m\" }");
        assertThat(rehearse(ExitCode.INCONCLUSIVE, "--to", "mixed", "--dry-run"))
                .contains("Not rehearsed: client.servers")
                .doesNotContain("allow the jobs");
        rehearse(ExitCode.USAGE, "--to", "today");
        assertThat(rehearse(ExitCode.FAILED, "--to", "typo")).contains("server.hcl:4", "heartbeat_grase");
        assertThat(rehearse(ExitCode.INCONCLUSIVE, "--to", "moved"))
                .contains("client.servers")
                .doesNotContain("192.0.2");
        assertThat(rehearse(ExitCode.UNUSABLE, "--to", "nomad=1.4.3")).contains("1.4.3");
        assertThat(rehearse(ExitCode.USAGE, "--nomad", "1.4.3", "--to", "nomad=1.6.3", "--snapshot", "cut"))
                .contains("nomad.snap");
        assertThat(folder.resolve("runs"))
                .satisfiesAnyOf(
                        runs -> assertThat(runs).doesNotExist(),
                        runs -> assertThat(runs).isDirectoryNotContaining("glob:**rehearse-desk"));
    }

    /** A file that is added to today's, and the line at which its agent refuses it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            consul-more.json      | {~"limits": {"rpc_rate": 400},~}                                        | 3
            consul-more.hcl       | data_dir = "/opt/consul"~log_level = "INFO                              | 2
            consul-more.hcl       | log_level = "INFO"~limits { rpc_rates = 400 }                           | 2
            nomad-client-more.hcl | log_level = "INFO"~log_level = "DEBUG"                                  | 1
            nomad-client-more.hcl | client {~gc_max_allocs = 60~node_max_allocs = 50~}                      | 3
            nomad-client-more.hcl | client { gc_max_allocs = 60 }~plugin "exec" {~config { no_pivot = true }~} | 3
            """)
    void theAgentsOwnProgramJudgesTheText(String file, String text, int line) throws Exception {
        write("next", SERVER, CLIENT);
        for (String files : List.of("today", "next")) {
            Files.writeString(
                    folder.resolve(files + "/consul-server.hcl"),
                    "data_dir = \"/opt/consul\"\nserver = true\nbootstrap_expect = 1");
        }
        Files.writeString(folder.resolve("next").resolve(file), text.replace('~', '\n'));

        assertThat(nonet(ExitCode.FAILED, "rehearse", "--like", "today", "--to", "next", "--dry-run"))
                .contains(file + ":" + line);
    }

    @Test
    void aPortThatTheNextConsulRefusesIsNamed() throws Exception {
        String consul = "ports { grpc = 8502 }\ntls { defaults { cert_file = \"/etc/consul.d/agent.pem\" } }\n";
        Files.writeString(folder.resolve("today/consul-server.hcl"), consul + "server = true\nbootstrap_expect = 1");
        String[] upgrade = {"--consul", "1.13.9", "--to", "consul=1.14.3", "--dry-run"};
        assertThat(rehearse(ExitCode.FAILED, upgrade)).contains("consul-server.hcl:1", "ports.grpc_tls");

        Files.writeString(
                folder.resolve("today/consul-server.hcl"),
                consul.replace("grpc", "https") + "server = true\nbootstrap_expect = 1");
        rehearse(ExitCode.OK, upgrade);
    }

    @Test
    void aSettingThatWasNotRehearsedIsAGapAlsoWithBatchWork() throws Exception {
        Files.writeString(folder.resolve("sum.nomad"), BATCH);
        write("next", SERVER, CLIENT + "client { gc_interval = \"5m\" }\nbind_addr = \"192.0.2.9\"");

        assertThat(rehearse(ExitCode.INCONCLUSIVE, "sum.nomad", "--to", "next", "--verbose"))
                .contains("client.gc_interval", "Not rehearsed: bind_addr", "run job sum", "nonet-probe");
    }

    @Test
    void renamedMetadataShowsWhenTheJobIsPlanned() throws Exception {
        write("next", SERVER, CLIENT.replace("zone", "area"));

        assertThat(rehearse(ExitCode.FAILED, "--to", "next", "--dry-run"))
                .contains("${meta.zone}", "client.meta.zone", "client.hcl:4");
    }

    @Test
    void aDryRunChecksEachJobOfARepository() throws Exception {
        Files.writeString(folder.resolve("a-sum.nomad"), BATCH);
        Files.writeString(
                folder.resolve("nonet.yaml"), "jobs:\n  a-sum: {files: a-sum.nomad}\n  desk: {files: desk.nomad}\n");
        write("next", SERVER, CLIENT.replace("zone", "area"));

        assertThat(nonet(ExitCode.FAILED, "rehearse", "--like", "today", "--to", "next", "--dry-run"))
                .contains("${meta.zone}");
    }

    @Test
    void aSettingThatOnlyANewClusterReadsGetsItsCommand() throws Exception {
        write("next", SERVER + "server { default_scheduler_config { scheduler_algorithm = \"spread\" } }", CLIENT);

        assertThat(rehearse(ExitCode.FAILED, "--to", "next"))
                .contains("binpack", "set-config -scheduler-algorithm=spread");
    }

    @Test
    void aDrainedClientGetsNoRepair() throws Exception {
        String draining = CLIENT + "leave_on_interrupt = true\nclient { drain_on_shutdown { deadline = \"10s\" } }\n";
        write("today", SERVER, draining);
        write("next", SERVER, draining + "client { gc_interval = \"5m\" }");

        assertThat(rehearse(ExitCode.FAILED, "--to", "next")).contains("drain_on_shutdown", "any restart");
    }

    @Test
    void anUpgradeIsSafeAndGoesBackByItsSnapshot() throws Exception {
        assertThat(rehearse(ExitCode.OK, "--nomad", "1.4.3", "--to", "nomad=1.6.3"))
                .contains("minor version", "since the snapshot");
    }

    @Test
    void aNewLimitShowsAtTheNextPlacement() throws Exception {
        Files.writeString(
                folder.resolve("desk.nomad"),
                JOB.replace("# more", "artifact { source = \"https://files.example/pages.zip\" }"));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("pages.zip")))) {
            for (int page = 0; page < 5000; page++) {
                zip.putNextEntry(new ZipEntry(page + ".html"));
            }
        }

        assertThat(rehearse(
                        ExitCode.FAILED,
                        "--artifact",
                        "pages.zip=pages.zip",
                        "--nomad",
                        "1.4.3",
                        "--to",
                        "nomad=1.6.3"))
                .contains("decompression_file_count_limit");
    }

    @Test
    void aJobThatTheNextVersionRefusesIsNotSafe() throws Exception {
        Files.writeString(folder.resolve("desk.nomad"), JOB.replace("# more", "kill_timeout = \"11m\""));

        assertThat(rehearse(ExitCode.FAILED, "--nomad", "1.4.3", "--to", "nomad=1.6.3"))
                .contains("ProgressDeadline");
    }

    @Test
    void aPolicyOfTheSnapshotThatNoLongerParsesIsNamed() throws Exception {
        String secret = UUID.randomUUID().toString();
        String name = "backup-" + secret.substring(0, 8);
        write("today", SERVER + "acl { enabled = true }", CLIENT + "acl { enabled = true }");
        try {
            nonet(
                    ExitCode.OK,
                    "up",
                    "--name",
                    name,
                    "--like",
                    "today",
                    "--layout",
                    "single",
                    "--nomad",
                    "1.4.3",
                    "--offline");
            Files.writeString(
                    folder.resolve("fill.sh"),
                    "echo 'namespace { policy = \"read\" }' | nomad acl policy apply unnamed - && nomad var put desk/db password="
                            + secret);
            nonet(ExitCode.OK, "cp", "--name", name, "fill.sh", "node-0:/tmp/fill.sh");
            nonet(ExitCode.OK, "exec", "--name", name, "node-0", "--", "sh", "-c", "sh /tmp/fill.sh >/dev/null");
            nonet(ExitCode.OK, "snapshot", "save", "--name", name, "backup");
        } finally {
            nonet(ExitCode.OK, "down", "--name", name);
        }

        assertThat(rehearse(
                        ExitCode.FAILED,
                        "--nomad",
                        "1.4.3",
                        "--to",
                        "nomad=1.6.3",
                        "--snapshot",
                        "backup",
                        "--verbose"))
                .contains("policy unnamed", "got 500")
                .doesNotContain(secret);
        try (Stream<Path> files = Files.walk(folder.resolve("runs"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(secret));
        }
    }

    private void write(String name, String server, String client) throws IOException {
        Path agents = Files.createDirectories(folder.resolve(name));
        Files.writeString(agents.resolve("server.hcl"), server);
        Files.writeString(agents.resolve("client.hcl"), client);
    }

    private String rehearse(int exitCode, String... more) throws Exception {
        return nonet(
                exitCode,
                Stream.concat(Stream.of("rehearse", "desk.nomad", "--like", "today", "--offline"), Stream.of(more))
                        .toArray(String[]::new));
    }

    /** Returns all that it has printed, as one line. */
    private String nonet(int exitCode, String... words) throws Exception {
        TestingCommand run = TestingCommand.start(folder, words);
        run.requireExit(exitCode, Duration.ofMinutes(10));
        return run.printed().replaceAll("\\s+", " ");
    }
}
