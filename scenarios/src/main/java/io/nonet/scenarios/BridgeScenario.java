package io.nonet.scenarios;

import io.nonet.chaos.link.Partition;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Five servers are split into two halves of two, and only the fifth server, a follower, still reaches both. The leader's half has a
 * majority together with it and keeps working. The other half asks the fifth server for its vote and is refused.
 *
 * <p>Gossip reports no failure: memberlist also probes indirectly, through other members ({@code probeNode}), and the fifth server
 * reaches both halves, as do Consul's agents elsewhere.
 */
@NonetTest(config = "/topologies/five-servers.yaml")
@Scenario(
        name = "bridge",
        summary = "A leader stays when one follower is the only link between two halves.",
        typicalSeconds = 30)
record BridgeScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("Consul keeps its leader when one follower links two halves")
    void consulsLeaderStays() {
        splitIntoHalves(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad keeps its leader when one follower links two halves")
    void nomadsLeaderStays() {
        splitIntoHalves(RaftSteps.nomad(cluster, story));
    }

    private void splitIntoHalves(RaftSteps raft) {
        List<NodeSpec> servers = raft.serversLeaderFirst();
        NodeSpec bridge = servers.get(4);
        raft.checkLeaderStays(
                "cut the servers into two halves that only " + bridge.name() + " can reach",
                Partition.bridge(names(servers), bridge.name()),
                List.of(servers.get(0), servers.get(1), bridge));
    }
}
