package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.SealFault;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** A test whose assertions hold does not pass if it rests on something that Nonet has dropped or added. */
class GapsIT {
    private static final String AGENTS = "/agents/newer";

    @TempDir
    private Path folder;

    @Test
    void aNewerSettingOfTheAgentsFailsTheTest() {
        assertThat(failures(NewerAgents.class))
                .hasEntrySatisfying("passes", text -> assertThat(text).contains("client.node_max_allocs", "1.10.5"));
    }

    @Test
    void theDefaultVersionRefusesItOnceItIsNamed() {
        assertThat(failures(NewerAgentsOnOldNomad.class))
                .hasEntrySatisfying("passes", text -> assertThat(text).contains("would not start"));
    }

    @Test
    void drainedWorkThatIsRedoneFailsOnlyTheTestThatDrainsIt() {
        assertThat(failures(WithoutVersion.class))
                .containsOnlyKeys("drains")
                .hasEntrySatisfying("drains", text -> assertThat(text).contains("Nomad >= 1.11"));
    }

    @Test
    void aTaskThatWaitsForASealedVaultFailsOnlyItsOwnTest() {
        assertThat(failures(WithVault.class))
                .containsOnlyKeys("startsWhileSealed")
                .hasEntrySatisfying(
                        "startsWhileSealed", text -> assertThat(text).contains("Nomad >= 1.10"));
    }

    @Test
    void aNamedVersionClosesThatGap() {
        assertThat(failures(WithVersion.class)).isEmpty();
    }

    @Test
    void aContainerOfTestcontainersFailsItsClass() {
        assertThat(failures(InContainer.class).values())
                .singleElement()
                .asString()
                .contains("task alloc");
    }

    /** Their own folder keeps these runs out of the build's report. */
    private Map<String, String> failures(Class<?> tests) {
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("nonet.runs", folder.resolve("runs").toString());
        try {
            var events = EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(tests))
                    .execute();
            assertThat(events.testEvents().started().count()).isPositive();
            return events.allEvents().failed().stream()
                    .collect(Collectors.toMap(
                            event -> event.getTestDescriptor().getDisplayName().replaceFirst("\\(.*", ""), event -> {
                                Throwable failure = event.getRequiredPayload(TestExecutionResult.class)
                                        .getThrowable()
                                        .orElseThrow();
                                return failure + " " + failure.getCause();
                            }));
        } finally {
            System.setProperties(before);
        }
    }

    private static JobFile work(String task, int seconds) {
        return new JobFile("work.nomad", """
                job "work" {
                  type = "batch"
                  group "work" {
                    task "%s" {
                      driver = "raw_exec"
                      config {
                        command = "sleep"
                        args    = ["%d"]
                      }
                    }
                  }
                }
                """.formatted(task, seconds));
    }

    /** Maven runs none of these classes. */
    @NonetTest(like = AGENTS, layout = "single")
    static class NewerAgents {
        @Test
        void passes() {}
    }

    @NonetTest(like = AGENTS, layout = "single", nomad = "1.6.3")
    static class NewerAgentsOnOldNomad {
        @Test
        void passes() {}
    }

    abstract static class Draining {
        @Test
        void drains(Cluster cluster) {
            RunningJob job = RunningJob.run(cluster, work("main", 5));
            cluster.drain(job.anyClient(), DrainSpec.forced());
            job.awaitCompletion();
        }

        @Test
        void onlyRuns(Cluster cluster) {
            RunningJob.run(cluster, work("main", 0)).awaitCompletion();
        }
    }

    static class WithoutVersion extends Draining {
        @RegisterExtension
        static final NonetExtension NONET = NonetExtension.builder()
                .topology(Topology.builder()
                        .consul(false)
                        .nomadServers(1)
                        .nomadClients(2)
                        .build())
                .build();
    }

    static class WithVersion extends Draining {
        @RegisterExtension
        static final NonetExtension NONET = NonetExtension.builder()
                .topology(SmallTopology.WITH_TWO_CLIENTS)
                .build();
    }

    @NonetTest(layout = "single", vault = true)
    static class WithVault {
        private static final JobFile WORK = new JobFile(
                "work.nomad", work("main", 0).hcl().replace("config {", "vault { policies = [\"work\"] }\nconfig {"));

        @Test
        void startsWhileSealed(Cluster cluster) {
            RunningJob job = RunningJob.run(cluster, WORK);
            job.awaitCompletion();
            try (var _ = Chaos.on(cluster).inject(new SealFault("node-0"))) {
                job.scale(2);
                Polling.await("a second allocation", Polling.SOON)
                        .until(() -> job.allocations().size() > 1);
            }
            job.awaitCompletion();
        }

        @Test
        void startsAfterwards(Cluster cluster) {
            Chaos.on(cluster).inject(new SealFault("node-0")).close();
            RunningJob.run(cluster, WORK).awaitCompletion();
        }
    }

    @Testcontainers
    static class InContainer {
        @Container
        static final NonetCluster NONET = NonetCluster.of(Topology.of(Layout.SINGLE));

        @Test
        void passes() {
            RunningJob.run(NONET.cluster(), work("alloc", 0));
        }
    }
}
