package io.nonet.scenarios;

import io.nonet.chaos.Injection;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * One server is cut off from all other nodes. If it is the leader, the others replace it. If it is a follower, writes go on. An
 * isolated follower becomes a candidate again and again, so its return may cause an election, unless it holds pre-votes.
 *
 * <p>A single server is cut off from the clients on the host. It goes on leading, and loses nothing.
 */
@NonetTest
@Needs
@Scenario(
        name = "partition",
        summary = "The majority works on without an isolated server and loses no write.",
        typicalSeconds = 110)
record PartitionScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("Consul replaces a leader whose packets are dropped")
    @Needs(consul = true)
    void consulsLeaderInABlackHole() {
        isolateLeader(RaftSteps.consul(cluster, story), new Effect.Drop());
    }

    @Test
    @DisplayName("Consul replaces a leader whose connections are refused")
    @Needs(consul = true)
    void consulsLeaderRefused() {
        isolateLeader(RaftSteps.consul(cluster, story), new Effect.Refuse());
    }

    @Test
    @DisplayName("Nomad replaces a leader whose packets are dropped")
    void nomadsLeaderInABlackHole() {
        isolateLeader(RaftSteps.nomad(cluster, story), new Effect.Drop());
    }

    @Test
    @DisplayName("Nomad replaces a leader whose connections are refused")
    void nomadsLeaderRefused() {
        isolateLeader(RaftSteps.nomad(cluster, story), new Effect.Refuse());
    }

    @Test
    @DisplayName("Consul keeps working without an isolated follower")
    @Needs(consul = true, servers = 3)
    void consulsFollowerInABlackHole() {
        isolateFollower(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad keeps working without an isolated follower")
    @Needs(servers = 3)
    void nomadsFollowerInABlackHole() {
        isolateFollower(RaftSteps.nomad(cluster, story));
    }

    private void isolateOnlyServer(RaftSteps raft, Effect effect) {
        NodeSpec server = raft.leader();
        long term = raft.recordLeader(server);
        WriteTraffic before = raft.writeForAWhile("before the fault");
        // Made now, as that needs an answer from the agent.
        Map<String, WriteTraffic.Writer> writers = raft.writers(List.of(server), RaftSteps.CALL_TIMEOUT);
        try (var cut = raft.cause(
                "cut the only server off from its clients",
                operator -> operator.network().with(effect).partition(Link.HOST, server.name()))) {
            premise("the fault took effect", cut::awaitEffect);
            raft.checkNothingAcknowledged(List.of(server), new WriteTraffic(writers, 1, cluster.timeline()));
            raft.healNetwork(cut);
        }
        raft.checkSameLeader(server, term, List.of(server));
        raft.checkNoWriteLost(before, raft.writeForAWhile("after the fault"));
        awaitReady();
    }

    private void isolateLeader(RaftSteps raft, Effect effect) {
        if (raft.system().servers().size() == 1) {
            isolateOnlyServer(raft, effect);
            return;
        }
        raft.checkLeaderIsReplaced(
                "cut the leader off from all other nodes",
                leader -> NetworkFault.of(isolate(leader), Scope.ALL, effect));
    }

    private void isolateFollower(RaftSteps raft) {
        NodeSpec leader = raft.leader();
        long term = raft.recordLeader(leader);
        List<NodeSpec> servers = raft.system().servers();
        NodeSpec follower = without(leader, servers).get(0);
        List<NodeSpec> majority = without(follower, servers);
        Supplier<Injection> isolation = () ->
                raft.cause("cut a follower off from all other nodes", operator -> operator.isolate(follower.name()));
        raft.writeDuring(majority, isolation, (cut, traffic) -> {
            premise("the fault took effect", cut::awaitEffect);
            raft.checkNothingAcknowledged(List.of(follower));
            raft.awaitWrites("during the fault", traffic, now());
            raft.checkSameLeaderOfUncutMajority(leader, term, majority);
            raft.checkNoWriteFailed(traffic, cut);
            raft.recordLeader(raft.healNetwork(cut));
        });
    }
}
