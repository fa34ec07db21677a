package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.RaftServer;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Observation;
import io.nonet.operator.Operator;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each server of both systems makes way for a new one with another name and address: add one, wait for its vote, and let an old one leave. */
@NonetTest(fresh = true)
@Scenario(
        name = "server-replacement",
        summary = "Drill: all servers make way for new ones, and no write is lost.",
        typicalSeconds = 130)
record ServerReplacementScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GOAL = "only new servers vote";

    @Test
    @DisplayName("all servers are replaced one by one, with new addresses")
    void allServersAreReplaced() {
        try (Drill drill = new Drill(cluster, story)) {
            Operator operator = operator().withoutWaiting();
            List<NodeSpec> old = cluster.topology().nodes();
            Set<String> allocations = drill.web.runningIds();
            for (int round = 0; round < 3; round++) {
                cluster.systems()
                        .all()
                        .forEach(system ->
                                operator.addNode(system.agent().servers().label()));
                awaitReady();
                for (AgentSystem system : cluster.systems().all()) {
                    cluster.shell(leader(system.agent())).run(system.agent().label() + " operator raft list-peers");
                    operator.removeNodes(system.inRollingOrder(old).get(0).name());
                }
                awaitReady();
            }
            drill.reached(GOAL, () -> cluster.systems().all().forEach(system -> requireOnlyNewVoters(system, old)));
            drill.finish(Drill.Loss.NOTHING);
            check(
                    "the same tasks still run",
                    () -> assertThat(drill.web.runningIds()).isEqualTo(allocations));
        }
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: old servers are switched off before the new ones have votes")
    void nobodyWaitsForTheVotes() {
        try (Drill drill = new Drill(cluster, story)) {
            AgentSystem consul = cluster.systems().consul();
            List<NodeSpec> old = consul.servers();
            // No new server counts as healthy now, like one that has much data to catch up on. A long stabilization
            // time would not do: autopilot ignores it until the leader has led for that long.
            cluster.shell(leader(Agent.CONSUL)).run("consul operator autopilot set-config -last-contact-threshold=1ns");
            for (NodeSpec server : old.subList(0, 2)) {
                operator().withoutWaiting().addNode(Role.CONSUL_SERVER.label());
                step(
                        "switch " + server.name() + " off at once",
                        cluster.machines().of(server)::powerOff);
                cluster.timeline()
                        .record(new Observation.NodeState(server.name(), Optional.empty(), Observation.State.DOWN));
            }
            List<NodeSpec> running =
                    consul.servers().subList(2, consul.servers().size());
            // It may believe for a moment that it still leads.
            drill.missed(
                    "the three servers that run have a leader",
                    () -> cluster.consul(running.get(0))
                            .withCallTimeout(Duration.ofSeconds(2))
                            .kv()
                            .put("drill", "done"),
                    old.get(2),
                    Service.CONSUL,
                    "Election timeout reached|No cluster leader");
        }
    }

    private void requireOnlyNewVoters(AgentSystem system, List<NodeSpec> old) {
        assertThat(system.servers()).hasSize(3).doesNotContainAnyElementsOf(old);
        assertThat(system.configuration(system.leader()).servers())
                .allMatch(RaftServer::voter)
                .map(peer -> peer.address().replaceFirst(":.*", ""))
                .containsExactlyInAnyOrderElementsOf(system.servers().stream()
                        .map(server -> cluster.machines().of(server).address())
                        .toList());
    }
}
