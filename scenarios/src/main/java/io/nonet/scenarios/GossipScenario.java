package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Scope.Protocols;
import io.nonet.chaos.link.Scope.Services;
import io.nonet.client.Member;
import io.nonet.client.RaftServer;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.GossipSettings;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The leader's node loses either UDP or TCP. Gossip uses both, and reports all members as alive in either case. The scenario watches that
 * for as long as gossip takes to report a dead member as failed ({@link GossipSettings#failureSeen}).
 *
 * <ul>
 *   <li><b>No UDP:</b> {@code probeNode} of memberlist v0.5.0 also pings by TCP when no datagram was answered, and one answer is enough.
 *       Raft uses TCP, so the leader stays and no write fails.
 *   <li><b>No TCP:</b> the node answers pings by UDP, but Raft does not work, so the other servers elect a new leader. A member can be
 *       alive and still unable to serve. Autopilot removes only servers that gossip reports as failed ({@code pruneDeadServers}), so the
 *       old leader keeps its vote.
 * </ul>
 *
 * <p>In Nomad only the servers gossip, with the slower settings for wide area networks, so this takes longer there.
 */
@NonetTest
@Scenario(
        name = "gossip",
        summary = "A leader without UDP stays; a leader without TCP is replaced.",
        typicalSeconds = 155)
record GossipScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** Each poll asks nine agents. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Test
    @DisplayName("Consul keeps a leader whose node loses UDP")
    void consulsLeaderWithoutUdp() {
        blockUdp(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad keeps a leader whose node loses UDP")
    void nomadsLeaderWithoutUdp() {
        blockUdp(RaftSteps.nomad(cluster, story));
    }

    @Test
    @DisplayName("Consul replaces a leader whose node loses TCP")
    void consulsLeaderWithoutTcp() {
        blockTcp(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad replaces a leader whose node loses TCP")
    void nomadsLeaderWithoutTcp() {
        blockTcp(RaftSteps.nomad(cluster, story));
    }

    private void blockUdp(RaftSteps raft) {
        List<NodeSpec> servers = raft.system().servers();
        NodeSpec leader = raft.leader();
        long term = raft.recordLeader(leader);
        raft.writeDuring(servers, "block UDP on the leader's node", block(Protocols.UDP, leader), (cut, traffic) -> {
            premise("the fault took effect", cut::awaitEffect);
            checkAllStayAlive(raft.system());
            raft.checkSameLeader(leader, term, servers);
            raft.awaitWrites("during the fault", traffic, now());
            raft.checkNoWriteFailed(traffic, cut);
            raft.healNetwork(cut);
            raft.checkSameLeader(leader, term, servers);
        });
    }

    private void blockTcp(RaftSteps raft) {
        AgentSystem system = raft.system();
        raft.checkLeaderIsReplaced(
                "block TCP on the leader's node",
                leader -> block(Protocols.TCP, leader),
                raft.electionTime(),
                oldLeader -> {
                    checkAllStayAlive(system);
                    NodeSpec other = without(oldLeader, system.servers()).get(0);
                    check(
                            "all servers still have a vote",
                            () -> assertThat(system.configuration(other).servers())
                                    .hasSameSizeAs(system.servers())
                                    .allMatch(RaftServer::voter));
                });
    }

    private NetworkFault block(Protocols protocol, NodeSpec node) {
        return NetworkFault.of(isolate(node), new Scope(protocol, Services.ALL), new Effect.Drop());
    }

    /** Polls the member lists of all agents until gossip would have reported a dead member as failed. */
    private void checkAllStayAlive(AgentSystem system) {
        List<NodeSpec> gossiping = system.gossiping();
        Bound bound = GossipSettings.failureSeen(system);
        Duration window = Duration.ofMillis((long) (bound.limit() * 1000));
        long start = now();
        check(
                "every member reported all members alive for %.0f s (%s)".formatted(bound.limit(), bound.formula()),
                () -> await("the end of the observation", window.plus(SOON))
                        .pollInterval(POLL_INTERVAL)
                        .until(() -> {
                            assertThat(gossiping.stream().map(node -> alive(system, node)))
                                    .as("members that are alive, by the node that reports them")
                                    .allSatisfy(names -> assertThat(names).hasSameSizeAs(gossiping));
                            return now() - start >= window.toNanos();
                        }));
    }

    private static List<String> alive(AgentSystem system, NodeSpec node) {
        return system.members(node).stream()
                .filter(Member::isAlive)
                .map(Member::name)
                .toList();
    }
}
