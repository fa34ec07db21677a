package io.nonet.scenarios;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.ElectionBound;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The leader can only receive, or only send. Either way the other servers elect a new leader in time, the old one acknowledges no write,
 * and once the network is healed all servers have the same data.
 *
 * <p>A leader acknowledges a write once a majority has answered {@code AppendEntries}. That takes both directions, so this leader cannot
 * acknowledge any. HashiCorp's Raft v1.3.11 promises more: {@code checkLeaderLease} makes a leader step down when a majority has not
 * answered for {@code LeaderLeaseTimeout}, so it soon stops believing that it leads.
 *
 * <ul>
 *   <li><b>Only receives:</b> the others time out as if the leader were dead. Its answers and its own requests for votes are lost, so it
 *       does not delay them.
 *   <li><b>Only sends:</b> the others receive its entries, which it sends without waiting for answers ({@code pipelineReplicate}), and
 *       after it has stepped down its requests for votes. They even vote for it, in ever later terms, and each vote restarts their
 *       timeout. {@link ElectionBound#electionWithSendingLeader} says why that ends. Once they have another leader they refuse their
 *       votes ({@code requestVote}).
 * </ul>
 */
@NonetTest
@Scenario(
        name = "one-way-partition",
        summary = "A leader that can only send, or only receive, is replaced.",
        typicalSeconds = 95)
record OneWayPartitionScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("Consul replaces a leader that can only receive")
    void consulsMuteLeader() {
        onlyReceives(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad replaces a leader that can only receive")
    void nomadsMuteLeader() {
        onlyReceives(RaftSteps.nomad(cluster, story));
    }

    @Test
    @DisplayName("Consul replaces a leader that can only send")
    void consulsDeafLeader() {
        onlySends(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad replaces a leader that can only send")
    void nomadsDeafLeader() {
        onlySends(RaftSteps.nomad(cluster, story));
    }

    private void onlyReceives(RaftSteps raft) {
        raft.checkLeaderIsReplaced(
                "drop everything that the leader sends",
                leader -> NetworkFault.drop(Partition.oneWay(List.of(leader.name()), othersThan(leader))));
    }

    private void onlySends(RaftSteps raft) {
        raft.checkLeaderIsReplaced(
                "drop everything that is sent to the leader",
                leader -> NetworkFault.drop(Partition.oneWay(othersThan(leader), List.of(leader.name()))),
                ElectionBound.electionWithSendingLeader(raft.raftMultiplier()),
                leader -> {});
    }

    private List<String> othersThan(NodeSpec leader) {
        return names(without(leader, cluster.topology().nodes()));
    }
}
