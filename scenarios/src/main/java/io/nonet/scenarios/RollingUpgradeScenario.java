package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Observation.Step;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.Caller;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.UpgradeVersions;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * All agents of Consul, or of Nomad, are upgraded one by one to a newer version while clients write and tasks run.
 *
 * <p>The system properties {@code nonet.consul.rolling-upgrade} and {@code nonet.upgrade.consul} set the two versions, and the same for
 * Nomad. No other scenario uses this cluster, as it no longer matches its topology afterwards.
 */
@ExtendWith(UpgradeVersions.class)
@NonetTest(config = "/topologies/older.yaml", fresh = true)
@Needs(servers = 3, usualClients = true, consul = true)
@Scenario(
        name = "rolling-upgrade",
        summary = "Upgrading all agents one by one loses no write and fails no request.",
        typicalSeconds = 80)
record RollingUpgradeScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("upgrading Consul agent by agent loses no write")
    @Tag("consul")
    void consulIsUpgradedAgentByAgent() {
        upgradeAll(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("upgrading Nomad agent by agent loses no write")
    @Tag("nomad")
    void nomadIsUpgradedAgentByAgent() {
        upgradeAll(RaftSteps.nomad(cluster, story));
    }

    private void upgradeAll(RaftSteps raft) {
        AgentSystem system = raft.system();
        Agent agent = system.agent();
        String older = cluster.topology().versionsOf(agent);
        String newer = UpgradeVersions.target(agent);
        premise("all agents run version " + older + ", not " + newer, () -> {
            assertThat(older).isNotEqualTo(newer);
            requireVersion(older, system);
        });
        RollingRestart.underLoad(
                raft,
                rolling -> operator()
                        .reportingTo(new CheckEachAgent(raft, rolling, newer))
                        .upgrade(agent, newer));
        check("all agents run version " + newer, () -> requireVersion(newer, system));
    }

    private static void requireVersion(String version, AgentSystem system) {
        assertThat(system.agents())
                .allSatisfy(
                        node -> assertThat(system.version(node)).as(node.name()).isEqualTo(version));
    }

    /** An upgrade reports a step before each agent, and a result once the cluster is ready with it. */
    private static final class CheckEachAgent implements Operator.Listener, Caller {
        private final RaftSteps raft;
        private final RollingRestart rolling;
        private final String version;
        private Optional<RollingRestart.Before> before = Optional.empty();

        CheckEachAgent(RaftSteps raft, RollingRestart rolling, String version) {
            this.raft = raft;
            this.rolling = rolling;
            this.version = version;
        }

        @Override
        public void step(String description) {
            before = Optional.of(rolling.before(raft.leader()));
            raft.cluster().timeline().record(Step.finished(description, Duration.ZERO));
        }

        @Override
        public void result(String line) {
            rolling.left().stream()
                    .filter(this::isUpgraded)
                    .forEach(node -> rolling.checkRestarted(node, before.orElseThrow()));
        }

        /** {@link UpgradeVersions} has built what is needed, before there was a load to disturb. */
        @Override
        public boolean mayBuild() {
            return false;
        }

        private boolean isUpgraded(NodeSpec node) {
            return raft.cluster()
                    .topology()
                    .versions(node)
                    .of(raft.system().agent())
                    .equals(version);
        }
    }
}
