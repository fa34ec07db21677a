package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.client.RaftServer;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.platform.testkit.engine.EngineTestKit;

/** How long a cluster lives that several test classes share. */
class SharedClusterIT {
    private static final String ONE = "/topologies/two-nodes.yaml";
    private static final String ANOTHER = "/topologies/two-nodes-elsewhere.yaml";

    private static final Map<Class<?>, String> USED = new ConcurrentHashMap<>();
    private static final Map<Class<?>, List<String>> RUNNING = new ConcurrentHashMap<>();

    @BeforeAll
    static void runTheClassesBelow() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(First.class), selectClass(Second.class), selectClass(Third.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.started(5).succeeded(5));
    }

    @Test
    void theNextClassWithTheSameTopologyUsesItAgain() {
        assertThat(USED.get(Second.class)).isEqualTo(USED.get(First.class));
    }

    @Test
    void staysWhileANestedClassUsesAnotherCluster() {
        assertThat(RUNNING.get(Second.Inner.class)).contains(USED.get(Second.class), USED.get(Second.Inner.class));
    }

    @Test
    void isRemovedWhenTheNextClassNeedsAnotherTopology() {
        assertThat(USED.get(Third.class)).isEqualTo(USED.get(Second.Inner.class));
        assertThat(RUNNING.get(Third.class)).contains(USED.get(Third.class)).doesNotContain(USED.get(Second.class));
    }

    @Test
    void isResetAfterAutopilotHasRemovedAServer() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(LosesAVoter.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(2));
    }

    @Test
    void isNotReadyWhileAutopilotStillReportsARemovedServer() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(RemovesAFollower.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(1));
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.MINUTES)
    void aTestThatHoldsALockOfJUnitDoesNotWaitForAClassThatNeedsIt() {
        EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                .configurationParameter("junit.jupiter.execution.parallel.config.dynamic.factor", "4")
                .selectors(selectClass(HoldsTheCluster.class), selectClass(HoldsTheLock.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(2));
    }

    private static void recordClusters(Class<?> test, Cluster cluster) {
        USED.put(test, cluster.name());
        RUNNING.put(
                test,
                DockerProvisioner.connect().list().stream()
                        .map(ProvisionedCluster::name)
                        .toList());
    }

    // Maven does not run these classes; runTheClassesBelow does.

    @NonetTest(config = ONE)
    static class First {
        @Test
        void runs(Cluster cluster) {
            recordClusters(First.class, cluster);
        }
    }

    @NonetTest(config = ONE)
    static class Second {
        @RepeatedTest(2)
        void runs(Cluster cluster) {
            recordClusters(Second.class, cluster);
        }

        @Nested
        @NonetTest(config = ANOTHER)
        class Inner {
            @Test
            void runs(Cluster cluster) {
                recordClusters(Inner.class, cluster);
            }
        }
    }

    @NonetTest(config = ANOTHER)
    static class Third {
        @Test
        void runs(Cluster cluster) {
            recordClusters(Third.class, cluster);
        }
    }

    @NonetTest(layout = "three")
    static class LosesAVoter {
        @RepeatedTest(2)
        void beginsWithAllVotesAndAutopilotAsItWas(Cluster cluster, RepetitionInfo repetition) {
            NodeSpec leader = cluster.leaders().consul();
            assertThat(cluster.consul().operator().raftConfiguration().servers())
                    .hasSize(3)
                    .allMatch(RaftServer::voter);
            assertThat(cluster.shell(leader).run("consul operator autopilot get-config"))
                    .contains("ServerStabilizationTime = 10s");
            assertThat(USED.computeIfAbsent(LosesAVoter.class, any -> cluster.name()))
                    .isEqualTo(cluster.name());
            if (repetition.getCurrentRepetition() == 1) {
                Injection cut = Chaos.on(cluster).isolate(leader);
                try (cut) {
                    Polling.await("its removal from Raft", Polling.READY_AGAIN)
                            .until(() -> cluster.consul()
                                            .operator()
                                            .raftConfiguration()
                                            .servers()
                                            .size()
                                    == 2);
                }
            }
        }
    }

    @NonetTest(layout = "three")
    static class RemovesAFollower {
        @Test
        void seesThatAtOnce(RunningCluster cluster) {
            RaftServer follower = cluster.consul().operator().raftConfiguration().servers().stream()
                    .filter(server -> !server.leader())
                    .findFirst()
                    .orElseThrow();

            cluster.shell(cluster.leaders().consul()).run("consul operator raft remove-peer -id=" + follower.id());

            assertThat(cluster.readiness().check().problems()).isNotEmpty();
        }
    }

    @NonetTest(config = ONE)
    static class HoldsTheCluster {
        static final CyclicBarrier BOTH_HOLD = new CyclicBarrier(2);

        @BeforeAll
        static void setUp(Cluster cluster) throws Exception {
            cluster.consul().kv().put("set", "up");
            BOTH_HOLD.await();
        }

        @Test
        @ResourceLock("any")
        void needsTheLock(Cluster cluster) {
            assertThat(cluster.consul().kv().keys("")).containsExactly("set");
        }
    }

    static class HoldsTheLock {
        @RegisterExtension
        static final BeforeEachCallback MEETING = context -> HoldsTheCluster.BOTH_HOLD.await();

        @Nested
        @NonetTest(config = ONE)
        class Inner {
            @Test
            @ResourceLock("any")
            void needsTheCluster(Cluster cluster) {
                assertThat(cluster.consul().kv().keys("")).isEmpty();
            }
        }
    }
}
