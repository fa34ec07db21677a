package io.nonet.scenarios;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.NetworkFault;
import io.nonet.client.RaftServer;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.observe.internal.Repair;
import io.nonet.scenarios.internal.GossipSettings;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Two faults follow each other so quickly that two of three servers reach each other and still have no quorum.
 *
 * <p>First a server is cut off until autopilot removes it ({@code pruneDeadServers} of {@code raft-autopilot} v0.1.6, with {@code
 * cleanup_dead_servers}, the default), which leaves two voters. When the server comes back, the leader adds it without a vote ({@code
 * AddNonvoter}). Autopilot gives it a vote only after it was healthy for {@code server_stabilization_time}, 10 s, and checks that every
 * 10 s. Until then the quorum is two of two ({@code quorumSize} of {@code hashicorp/raft} v1.3.11 counts voters). So the loss of either
 * voter stops all writes, although the third server is healthy and has the whole log. This is why Nonet calls a cluster ready only when
 * all servers vote.
 *
 * <p>The same rules hold for Consul and Nomad. Nomad's servers gossip with the settings for wide area networks, and take more than half a
 * minute to report the first server as failed ({@code DefaultWANConfig} of {@code hashicorp/memberlist}).
 */
@NonetTest
@Scenario(
        name = "lost-quorum",
        summary = "Two of three servers have no quorum while one of them has no vote.",
        typicalSeconds = 120)
record LostQuorumScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** How often autopilot checks the servers: {@code AutopilotInterval} in {@code agent/consul/config.go} and {@code nomad/config.go}. */
    private static final Duration AUTOPILOT_INTERVAL = Duration.ofSeconds(10);

    @Test
    @DisplayName("two of three Consul servers have no quorum while one has no vote")
    void twoOfThreeConsulServersAreNoQuorumWhileOneOfThemHasNoVote() {
        loseQuorum(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("two of three Nomad servers have no quorum while one has no vote")
    void twoOfThreeNomadServersAreNoQuorumWhileOneOfThemHasNoVote() {
        loseQuorum(RaftSteps.nomad(cluster, story));
    }

    private void loseQuorum(RaftSteps raft) {
        AgentSystem system = raft.system();
        NodeSpec leader = raft.leader();
        raft.recordLeader(leader);
        NodeSpec removed = without(leader, system.servers()).get(0);
        WriteTraffic before = raft.writeForAWhile("before the faults");

        NodeSpec leaderNow = removeAndBringBack(raft, leader, removed);
        NodeSpec otherVoter =
                without(removed, without(leaderNow, system.servers())).get(0);
        List<NodeSpec> connected = List.of(leaderNow, removed);
        try (var cut = inject("cut the only other voter off at once", NetworkFault.drop(isolate(otherVoter)))) {
            premise("the fault took effect", cut::awaitEffect);
            premise(
                    "only one of the two connected servers has a vote",
                    () -> assertThat(names(system, leaderNow, RaftServer::voter))
                            .containsExactlyInAnyOrder(leaderNow.name(), otherVoter.name()));
            raft.checkNoLeader(connected);
            raft.checkNothingAcknowledged(connected);
            raft.checkNoLeader(system.servers());
            raft.healNetwork(cut);
        }
        awaitReady();
        check(
                "all servers have a vote again",
                () -> assertThat(names(system, raft.leader(), RaftServer::voter))
                        .hasSameSizeAs(system.servers()));
        raft.checkNoWriteLost(before, raft.writeForAWhile("after the faults"));
    }

    /** Returns the leader at the end. It may be a new one, as the removed server's return may cause an election. */
    private NodeSpec removeAndBringBack(RaftSteps raft, NodeSpec leader, NodeSpec removed) {
        AgentSystem system = raft.system();
        Bound failureSeen = GossipSettings.failureSeen(system);
        try (var cut = inject("cut a follower off from all other nodes", NetworkFault.drop(isolate(removed)))) {
            premise("the fault took effect", cut::awaitEffect);
            Duration limit = Duration.ofSeconds((long) failureSeen.limit()).plus(AUTOPILOT_INTERVAL);
            premise(
                    "autopilot removed the follower",
                    await("the removal of " + removed.name(), limit.plus(SOON)),
                    () -> assertThat(names(system, leader, server -> true)).doesNotContain(removed.name()));
            step("heal the network", cut::heal);
            step("wait until all links work again", cut::awaitHealed);
        }
        // It only sets the scene for the second fault. Gossip would do this within 30 s.
        Repair.perform(
                cluster.timeline(),
                "make " + removed.name() + " join the other servers again",
                () -> joinOtherServers(raft, removed));
        premise(
                "the follower is back without a vote",
                await("a follower without a vote", raft.soon()),
                () -> assertThat(names(system, system.leader(), server -> !server.voter()))
                        .containsExactly(removed.name()));
        return raft.leader();
    }

    /** Any of them may lead next, since the return can cause an election, and gossip may take 30 s to tell one that has missed the news. */
    private void joinOtherServers(RaftSteps raft, NodeSpec returned) {
        AgentSystem system = raft.system();
        premise("the other servers see the follower", await("its return in gossip", raft.soon()), () -> {
            List<NodeSpec> unaware = without(returned, system.servers()).stream()
                    .filter(server -> system.members(server).stream()
                            .noneMatch(
                                    member -> member.isAlive() && member.name().equals(returned.name())))
                    .toList();
            unaware.forEach(server -> system.join(returned, server));
            assertThat(unaware).isEmpty();
        });
    }

    /**
     * The names of the servers that take part in Raft, as one server knows them. They are found by address, since in Nomad a server's name
     * includes its region.
     */
    private List<String> names(AgentSystem system, NodeSpec asked, Predicate<RaftServer> filter) {
        Map<String, String> byAddress = system.servers().stream()
                .collect(toMap(server -> cluster.machines().of(server).address(), NodeSpec::name));
        return system.configuration(asked).servers().stream()
                .filter(filter)
                .map(server -> server.address().substring(0, server.address().indexOf(':')))
                .map(address -> byAddress.getOrDefault(address, address))
                .toList();
    }
}
