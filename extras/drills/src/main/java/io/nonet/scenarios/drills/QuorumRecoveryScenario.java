package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Observation;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two of three servers are lost for good, the leader among them. The third is told by {@code peers.json} that it is the whole cluster, and
 * new machines then take the places of the others. Writes that had not reached it are lost.
 */
@NonetTest(fresh = true)
@Scenario(
        name = "quorum-recovery",
        summary = "Drill: the last of three servers is made leader by peers.json.",
        typicalSeconds = 150)
record QuorumRecoveryScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GOAL = "the last server leads";

    @Test
    @DisplayName("Consul's quorum is recovered by peers.json")
    void consulIsRecovered() {
        recover(cluster.systems().consul());
    }

    @Test
    @DisplayName("Nomad's quorum is recovered by peers.json")
    void nomadIsRecovered() {
        recover(cluster.systems().nomad());
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: peers.json has the server's name in place of its id")
    void peersJsonHasAWrongId() {
        try (Drill drill = new Drill(cluster, story)) {
            AgentSystem consul = cluster.systems().consul();
            NodeSpec survivor = loseQuorum(drill, consul);
            writePeers(consul, survivor, survivor.name());
            drill.missed(
                    GOAL,
                    () -> requireLeads(consul, survivor),
                    survivor,
                    Service.CONSUL,
                    "not part of (a )?stable configuration");
        }
    }

    private void recover(AgentSystem system) {
        try (Drill drill = new Drill(cluster, story)) {
            Map<String, String> old = drill.writes(system.agent()).acknowledged();
            NodeSpec survivor = loseQuorum(drill, system);
            writePeers(
                    system,
                    survivor,
                    cluster.shell(survivor)
                            .run("cat " + folder(system) + "/node-id")
                            .strip());
            drill.reached(GOAL, () -> requireLeads(system, survivor));
            for (NodeSpec lost : without(survivor, system.servers())) {
                operator().withoutWaiting().replaceNodes(lost.name());
            }
            drill.finish(Drill.Loss.WRITES);
            check(
                    "the writes that it had before the loss are there",
                    () -> assertThat(WriteTraffic.readAll(cluster, system.agent()))
                            .containsAllEntriesOf(old));
        }
    }

    /** Returns the server that is left. */
    private NodeSpec loseQuorum(Drill drill, AgentSystem system) {
        NodeSpec leader = leader(system.agent());
        NodeSpec survivor = without(leader, system.servers()).get(0);
        Map<String, String> old = drill.writes(system.agent()).acknowledged();
        premise(
                survivor.name() + " has the writes so far",
                await("the writes", SOON),
                () -> assertThat(WriteTraffic.readAllFrom(cluster, system.agent(), survivor))
                        .containsAllEntriesOf(old));
        for (NodeSpec lost : without(survivor, system.servers())) {
            step("lose " + lost.name() + " for good", cluster.machines().of(lost)::powerOff);
            cluster.timeline().record(new Observation.NodeState(lost.name(), Optional.empty(), Observation.State.DOWN));
        }
        premise(
                survivor.name() + " knows no leader",
                await("no leader", SOON),
                () -> assertThatThrownBy(() -> system.leader(List.of(survivor)))
                        .isInstanceOf(NoAgreedLeaderException.class));
        return survivor;
    }

    private void writePeers(AgentSystem system, NodeSpec survivor, String id) {
        NodeShell shell = cluster.shell(survivor);
        String service = "/etc/service/" + system.agent().label();
        Port port = system.agent() == Agent.CONSUL ? Port.CONSUL_RPC : Port.NOMAD_RPC;
        shell.asCommand(
                "sv down " + service,
                () -> cluster.machines().of(survivor).services().stop(system.service()));
        shell.run("echo '[{\"id\": \"%s\", \"address\": \"%s:%d\", \"non_voter\": false}]' >%s/raft/peers.json"
                .formatted(id, cluster.machines().of(survivor).address(), port.number(), folder(system)));
        shell.run("sv up " + service);
    }

    private static String folder(AgentSystem system) {
        return system.agent() == Agent.CONSUL ? "/var/lib/consul" : "/var/lib/nomad/server";
    }

    private static void requireLeads(AgentSystem system, NodeSpec server) {
        assertThat(system.leader(List.of(server))).isEqualTo(server);
    }
}
