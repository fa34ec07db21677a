package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.UpgradeVersions;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs other scenarios in the middle of an upgrade. All followers and the last client run the newer version, the leader and the other
 * clients run the older one. So after an election a follower of the older version has to understand what a leader of the newer version
 * writes.
 *
 * <p>The system properties {@code nonet.consul.half-upgraded} and {@code nonet.upgrade.consul} set the two versions, and the same for Nomad.
 */
@ExtendWith(UpgradeVersions.class)
@NonetTest(config = "/topologies/older.yaml", fresh = true)
@Scenario(
        name = "half-upgraded",
        summary = "A half-upgraded cluster survives elections, a partition and a drain.",
        typicalSeconds = 100)
@SuppressWarnings("JUnitMethodInvoked") // It repeats the cases of other scenarios on mixed versions.
record HalfUpgradedScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("a half-upgraded Consul survives an election and a partition")
    @Tag("consul")
    void consulIsHalfUpgraded() {
        upgradeHalf(cluster.systems().consul());
        new LeaderElectionScenario(cluster, story).consulElectsAnotherLeaderAndLosesNothing();
        new PartitionScenario(cluster, story).consulsLeaderInABlackHole();
    }

    @Test
    @DisplayName("a half-upgraded Nomad survives an election, a partition and a drain")
    @Tag("nomad")
    void nomadIsHalfUpgraded() {
        upgradeHalf(cluster.systems().nomad());
        new LeaderElectionScenario(cluster, story).nomadElectsAnotherLeaderAndLosesNothing();
        new PartitionScenario(cluster, story).nomadsLeaderInABlackHole();
        new NodeDrainScenario(cluster, story).aServiceMovesOneByOneAndNoRequestFails();
    }

    private void upgradeHalf(AgentSystem system) {
        Agent agent = system.agent();
        NodeSpec leader = system.leader();
        String older = cluster.topology().versionsOf(agent);
        String newer = UpgradeVersions.target(agent);
        List<NodeSpec> upgraded = new ArrayList<>(without(leader, system.servers()));
        upgraded.add(clients().get(clients().size() - 1));
        String[] names = upgraded.stream().map(NodeSpec::name).toArray(String[]::new);
        step(
                "upgrade " + String.join(", ", names) + " to " + newer,
                () -> operator().upgrade(agent, newer, names));
        premise("the upgraded agents run " + newer + ", and the leader runs " + older, () -> {
            assertThat(upgraded).extracting(system::version).containsOnly(newer);
            assertThat(system.version(leader)).isEqualTo(older).isNotEqualTo(newer);
            assertThat(system.leader()).isEqualTo(leader);
        });
    }
}
