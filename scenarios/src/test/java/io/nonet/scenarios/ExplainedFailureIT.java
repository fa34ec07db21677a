package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.nonet.chaos.Chaos;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.junit.NonetTest;
import io.nonet.observe.RunFolder;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** What the exceptions and the folders of broken tests tell of the cause. */
@SuppressWarnings("try")
class ExplainedFailureIT {
    private static final String PASSWORD = "correct-horse-battery-staple";
    private static final Map<String, Path> FOLDERS = new ConcurrentHashMap<>();
    private static final Map<String, String> PRINTED = new ConcurrentHashMap<>();

    @BeforeAll
    static void runAllTests(@TempDir Path folder) {
        Properties before = (Properties) System.getProperties().clone();
        // They fail on purpose. Their own folder keeps them out of the build's report.
        System.setProperty("nonet.runs", folder.resolve("runs").toString());
        try {
            EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(Broken.class))
                    .execute()
                    .testEvents()
                    .failed()
                    .stream()
                    .forEach(event -> {
                        StringWriter text = new StringWriter();
                        event.getRequiredPayload(TestExecutionResult.class)
                                .getThrowable()
                                .orElseThrow()
                                .printStackTrace(new PrintWriter(text));
                        PRINTED.put(
                                event.getTestDescriptor().getDisplayName().replaceFirst("\\(.*", ""), text.toString());
                    });
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void aCrashHasItsExitCodeAndItsLastLine() {
        assertThat(PRINTED.get("crashes"))
                .contains("Task app of team/crash.g[0]", "Exit Code: 3", "stderr| cannot log in with [redacted]")
                .doesNotContain(PASSWORD);
    }

    @Test
    void theFilesOfAJobThatTheCleanUpHasPurgedAreSavedAndLinked() throws IOException {
        Path run = folder("crashes");
        List<Path> files;
        try (Stream<Path> all = Files.walk(run.resolve("tasks"))) {
            files = all.filter(Files::isRegularFile).toList();
        }

        assertThat(files)
                .extracting(file -> file.getFileName().toString())
                .contains("overview.txt", "events.txt", "app.stdout.txt", "app.stderr.txt");
        for (Path file : files) {
            assertThat(file).content().doesNotContain(PASSWORD);
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(run.resolve("report.html")).content().contains("href=\"" + run.relativize(file) + "\"");
        }
    }

    @Test
    void junitsTimeOutHasTheLastValueAndWhyAJobIsNotPlaced() {
        assertThat(PRINTED.get("isTooLarge"))
                .contains("timed out after", "the last value was []", "Job large cannot place 1", "memory");
    }

    @Test
    void failingChecksOfBothProvidersHaveTheirOutput() {
        assertThat(PRINTED.get("hasFailingChecks"))
                .containsPattern("of service in-consul .*connection refused")
                .containsPattern("of service in-nomad .*connection refused")
                .contains("stdout| listening elsewhere");
        assertThat(folder("hasFailingChecks").resolve("tasks/checks.txt"))
                .content()
                .contains("in-consul", "in-nomad");
    }

    @Test
    void aFaultThatWasHealedOnTheWayOutIsNamed() {
        assertThat(PRINTED.get("losesItsOnlyServer"))
                .contains("it has no other server")
                .containsPattern("Fault f\\d+ kill .* was healed only as the test ended");
    }

    @Test
    void theOutputIsSavedWhileNoServerResponds() {
        assertThat(PRINTED.get("switchesNomadOff")).contains("Nomad has no leader", "no server responds");
        assertThat(folder("switchesNomadOff")).isDirectoryRecursivelyContaining("glob:**/app.stdout.txt");
    }

    private static Path folder(String test) {
        Path folder = FOLDERS.get(test);
        assertThat(folder).as(test).isNotNull();
        return folder;
    }

    /** Maven does not run this class; {@link #runAllTests} does. The test that leaves a fault is the last. */
    @NonetTest(layout = "single", offline = true)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Broken {
        private static final Duration LIMIT = Duration.ofMinutes(1);

        private boolean hasCrashed;

        @BeforeEach
        void noteTheFolder(TestInfo test, RunFolder folder) {
            FOLDERS.put(test.getTestMethod().orElseThrow().getName(), folder.path());
        }

        @AfterEach
        void purge(Cluster cluster) {
            if (hasCrashed) {
                cluster.nomad().inNamespace("team").jobs().stop("crash", true);
                cluster.nomad().collectGarbage();
            }
        }

        @Test
        void crashes(RunningCluster cluster) {
            cluster.timeline().keepSecret(List.of(PASSWORD));
            cluster.shell(cluster.node("leader:nomad")).run("nomad namespace apply team");
            run(
                    cluster,
                    "team",
                    "crash",
                    "",
                    32,
                    "echo starting; echo cannot log in with " + PASSWORD + " >&2; exit 3");
            Polling.await("the crash", LIMIT)
                    .until(() -> cluster.nomad().inNamespace("team").allocations().list().stream()
                            .anyMatch(allocation -> allocation.clientStatus().equals("failed")));
            hasCrashed = true;

            Awaitility.await().atMost(Duration.ofSeconds(1)).until(() -> false);
        }

        @Test
        @Timeout(10)
        void isTooLarge(RunningCluster cluster) {
            run(cluster, "default", "large", "", 100_000_000, "true");

            Polling.await("an allocation", LIMIT)
                    .until(() -> cluster.nomad().allocations().list(), all -> !all.isEmpty());
        }

        @Test
        void hasFailingChecks(RunningCluster cluster) {
            for (String provider : List.of("consul", "nomad")) {
                String service = """
                        network {
                          port "http" {}
                        }
                        service {
                          name     = "in-%s"
                          provider = "%s"
                          port     = "http"
                          check {
                            type     = "tcp"
                            interval = "1s"
                            timeout  = "1s"
                          }
                        }
                        """.formatted(provider, provider);
                run(cluster, "default", provider, service, 32, "echo listening elsewhere; exec sleep 600");
            }
            Polling.await("the results of the checks", LIMIT).untilAsserted(() -> {
                NodeSpec client = cluster.topology().nomadClients().get(0);
                assertThat(cluster.consul(client)
                                .api()
                                .get("/v1/agent/checks")
                                .send()
                                .text())
                        .contains("connection refused");
                assertThat(cluster.nomad().allocations().list())
                        .hasSize(2)
                        .allMatch(allocation -> allocation.isRunning())
                        .flatMap(allocation -> cluster.nomad().allocations().checks(allocation.id()))
                        .asString()
                        .contains("connection refused");
            });

            assertThat(cluster.consul().health().passing("in-consul")).isNotEmpty();
        }

        @Test
        void losesItsOnlyServer(Cluster cluster) {
            NodeSpec old = cluster.leaders().consul();
            try (var dead = Chaos.on(cluster).kill(old, Agent.CONSUL)) {
                cluster.leaders().awaitConsulOtherThan(old);
            }
        }

        @Test
        void switchesNomadOff(RunningCluster cluster) {
            run(cluster, "default", "quiet", "", 32, "echo hello; exec sleep 600");
            NodeSpec node = cluster.leaders().nomad();
            Polling.await("its output", LIMIT)
                    .until(() -> cluster.machines()
                            .of(node)
                            .exec(
                                    LIMIT,
                                    List.of("sh", "-c", "grep -q hello /var/lib/nomad/alloc/*/alloc/logs/app.stdout.0"))
                            .succeeded());
            var unused = Chaos.on(cluster).kill(node, Agent.NOMAD);

            cluster.nomad().jobs().list();
        }

        private static void run(
                RunningCluster cluster, String namespace, String job, String more, int memory, String script) {
            String hcl = """
                    job "%s" {
                      namespace   = "%s"
                      datacenters = ["dc1"]
                      group "g" {
                        restart {
                          attempts = 0
                        }
                        %s
                        task "app" {
                          driver = "raw_exec"
                          config {
                            command = "sh"
                            args    = ["-c", "%s"]
                          }
                          resources {
                            memory = %d
                          }
                        }
                      }
                    }
                    """.formatted(job, namespace, more, script, memory);
            cluster.nomad()
                    .inNamespace(namespace)
                    .jobs()
                    .run(JobParser.of(new JobFile(job + ".nomad.hcl", hcl))
                            .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        }
    }
}
