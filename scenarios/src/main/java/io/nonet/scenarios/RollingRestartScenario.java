package io.nonet.scenarios;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** All Nomad agents are restarted one by one while clients write; tasks keep running. The servers come first, the leader last. */
@NonetTest
@Scenario(
        name = "rolling-restart",
        summary = "Tasks and requests survive a rolling restart of all Nomad agents.",
        typicalSeconds = 25)
record RollingRestartScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("restarting Nomad agent by agent stops no task")
    void nomadIsRestartedAgentByAgent() {
        RaftSteps raft = RaftSteps.nomad(cluster, story);
        RollingRestart.underLoad(raft, rolling -> {
            raft.leaderLast((server, leader) -> restart(rolling, server, leader));
            rolling.left().forEach(client -> restart(rolling, client, raft.leader()));
        });
    }

    private void restart(RollingRestart rolling, NodeSpec node, NodeSpec leader) {
        RollingRestart.Before before = rolling.before(leader);
        step(
                "restart the agent of " + node.name() + (node.equals(leader) ? ", the leader" : ""),
                () -> operator().restart(node.name(), "nomad"));
        rolling.checkRestarted(node, before);
    }
}
