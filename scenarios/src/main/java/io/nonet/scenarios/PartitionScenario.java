package io.nonet.scenarios;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * One server is cut off from all other nodes. If it is the leader, the others replace it. If it is a follower, writes go on. An
 * isolated follower becomes a candidate again and again, so its return may cause an election, unless it holds pre-votes.
 */
@NonetTest
@Scenario(
        name = "partition",
        summary = "The majority works on without an isolated server and loses no write.",
        typicalSeconds = 110)
public record PartitionScenario(Cluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("Consul replaces a leader whose packets are dropped")
    public void consulsLeaderInABlackHole() {
        isolateLeader(RaftStory.consul(cluster, story), NetworkFault::drop);
    }

    @Test
    @DisplayName("Consul replaces a leader whose connections are refused")
    void consulsLeaderRefused() {
        isolateLeader(RaftStory.consul(cluster, story), NetworkFault::refuse);
    }

    @Test
    @DisplayName("Nomad replaces a leader whose packets are dropped")
    public void nomadsLeaderInABlackHole() {
        isolateLeader(RaftStory.nomad(cluster, story), NetworkFault::drop);
    }

    @Test
    @DisplayName("Nomad replaces a leader whose connections are refused")
    void nomadsLeaderRefused() {
        isolateLeader(RaftStory.nomad(cluster, story), NetworkFault::refuse);
    }

    @Test
    @DisplayName("Consul keeps working without an isolated follower")
    void consulsFollowerInABlackHole() {
        isolateFollower(RaftStory.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad keeps working without an isolated follower")
    void nomadsFollowerInABlackHole() {
        isolateFollower(RaftStory.nomad(cluster, story));
    }

    private void isolateLeader(RaftStory raft, Function<Partition, NetworkFault> effect) {
        raft.checkLeaderIsReplaced("cut the leader off from all other nodes", leader -> effect.apply(isolate(leader)));
    }

    private void isolateFollower(RaftStory raft) {
        NodeSpec leader = raft.leader();
        long term = raft.recordLeader(leader);
        List<NodeSpec> servers = raft.system().servers();
        NodeSpec follower = without(leader, servers).get(0);
        List<NodeSpec> majority = without(follower, servers);
        String description = "cut a follower off from all other nodes";
        raft.writeDuring(majority, description, NetworkFault.drop(isolate(follower)), (cut, traffic) -> {
            premise("the fault took effect", cut::awaitEffect);
            raft.checkNothingAcknowledged(List.of(follower));
            raft.awaitWrites("during the fault", traffic, now());
            raft.checkSameLeader(leader, term, majority);
            raft.checkNoWriteFailed(traffic, cut);
            raft.healNetwork(cut, follower);
        });
    }
}
