package io.nonet.scenarios;

import static io.nonet.scenarios.workload.Polling.READY_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.reset.NomadReset;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Agents with timers of their own, which leave and drain when they are stopped. */
class OwnTimersIT {
    private static final String CONSUL = """
            server = true
            bootstrap_expect = 3
            retry_join = ["192.0.2.1"]
            retry_interval = "3s"
            leave_on_terminate = true
            performance { raft_multiplier = 3 }
            autopilot { server_stabilization_time = "4s" }
            gossip_lan { suspicion_mult = 30 }
            """;

    private static final String NOMAD = """
            leave_on_interrupt = true
            server {
              enabled = true
              bootstrap_expect = 3
              raft_multiplier = 2
              heartbeat_grace = "45s"
              default_scheduler_config { memory_oversubscription_enabled = true }
            }
            client {
              enabled = true
              drain_on_shutdown { deadline = "40s" }
            }
            """;

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(AgentFilesReader.ofTexts(
                            "own",
                            Map.of("node/consul.d/consul.hcl", CONSUL, "node/nomad.d/nomad.hcl", NOMAD),
                            List.of())
                    .toBuilder()
                    .offline(true)
                    .build())
            .build();

    @Test
    void aStoppedServerLeavesAndReturnsWithoutRepair(RunningCluster cluster) {
        AgentSystem consul = cluster.systems().consul();
        NodeSpec stopped = consul.leader();
        try (var stop = Chaos.on(cluster).inject(new ProcessFault(stopped, Service.CONSUL, Action.STOP))) {
            stop.awaitEffect();
            Polling.await("a member that has left", READY_AGAIN)
                    .untilAsserted(() -> assertThat(cluster.consul().agent().members())
                            .anyMatch(member ->
                                    member.name().equals(stopped.name()) && member.status() == MemberStatus.LEFT));
            assertThat(consul.timers().raftMultiplier()).isEqualTo(3);
            assertThat(consul.timers().stabilization()).hasSeconds(4);
        }
        assertThat(cluster.readiness().check().heal(READY_AGAIN)).isPresent();
    }

    /** The member misses the news that it leaves, and so never refutes it. The long suspicion keeps it from failing meanwhile. */
    @Test
    void aMemberThatIsOnlyShownAsLeavingIsNoGap(RunningCluster cluster) {
        AgentSystem consul = cluster.systems().consul();
        NodeSpec leader = consul.leader();
        NodeSpec cutOff = consul.follower().orElseThrow();
        long start = cluster.timeline().nanos();
        try (var _ = Chaos.on(cluster).isolate(cutOff)) {
            cluster.shell(leader).run("consul force-leave " + cutOff.name());
            for (NodeSpec server : consul.servers()) {
                Polling.await("the end of the news on " + server.name(), READY_AGAIN)
                        .untilAsserted(() -> assertThat(cluster.shell(server).run("consul info"))
                                .doesNotContainPattern("intent_queue = [1-9]"));
            }
        }

        assertThat(cluster.readiness().check().heal(READY_AGAIN))
                .as("the time without a join")
                .isEmpty();

        assertThat(Notes.since(cluster.timeline(), start))
                .extracting(note -> NoteType.of(note.id()))
                .containsExactly(NoteType.INCIDENT);
        assertThat(consul.members(leader)).allMatch(Member::isAlive);
    }

    @Test
    void aClientThatHasDrainedItselfNeedsRepair(RunningCluster cluster) {
        AgentSystem nomad = cluster.systems().nomad();
        assertThat(nomad.timers().raftMultiplier()).isEqualTo(2);
        assertThat(nomad.timers().heartbeatGrace()).hasSeconds(45);
        assertThat(nomad.timers().drainDeadline()).contains(Duration.ofSeconds(40));

        cluster.restarts().restart(nomad, nomad.follower().orElseThrow());

        assertThat(cluster.readiness().check().heal(READY_AGAIN)).isEmpty();
    }

    @Test
    void aResetKeepsTheUsersScheduler(RunningCluster cluster) {
        assertThat(NomadReset.run(cluster, cluster.directory(), cluster.systems()))
                .isEmpty();
        assertThat(cluster.nomad().operator().schedulerConfiguration().memoryOversubscriptionEnabled())
                .isTrue();
    }
}
