package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.Replacement;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * One of three machines loses power, and with it a Consul server, a Nomad server and a third of the tasks. Both systems keep a
 * quorum. How soon the tasks run elsewhere depends on whether the machine led Nomad: a new leader has not heard
 * from any client, and gives each {@code failover_heartbeat_ttl}, by default five minutes ({@code initializeHeartbeatTimers} in
 * {@code nomad/heartbeat.go} of Nomad 1.6.3).
 */
@NonetTest(layout = "three")
@Scenario(
        name = "lost-machine",
        summary = "Losing one of three machines takes two servers and its tasks at once.",
        typicalSeconds = 120)
record LostMachineScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final int COUNT = 3;

    @Test
    @DisplayName("the tasks of a lost follower's machine run elsewhere within a heartbeat's time")
    void aFollowersMachineIsLost() {
        RunningJob job = runOnEachMachine();
        Replacement replacement = Replacement.expected(cluster, cluster.systems(), story);
        NodeSpec lost = without(leader(Agent.NOMAD), clients()).get(0);
        Bound bound = Replacement.bySameLeader(cluster.systems().nomad().timers(), Duration.ZERO);
        replacement.awaitHeartbeats(List.of(lost));
        lose(lost, injection -> {
            step(
                    "wait until all tasks run on the other machines",
                    await("replaced tasks", bound.twice()),
                    () -> assertThat(nodes(job)).hasSize(COUNT).doesNotContain(lost.name()));
            measure("time-to-replacement", since(injection.orderedAt()), bound);
        });
        checkCount(job);
    }

    @Test
    @DisplayName("the tasks of the lost machine of Nomad's leader wait for the new leader's grace time")
    void theLeadersMachineIsLost() {
        RunningJob job = runOnEachMachine();
        NodeSpec lost = leader(Agent.NOMAD);
        AgentTimers timers = cluster.systems().nomad().timers();
        Duration usual = Duration.ofSeconds(
                Math.round(Replacement.bySameLeader(timers, Duration.ZERO).limit()));
        premise(
                "failover_heartbeat_ttl is longer than a replacement usually takes",
                () -> assertThat(timers.failoverHeartbeatTtl()).isGreaterThan(usual));
        lose(lost, injection -> {
            step(
                    "wait for as long as a replacement usually takes at most",
                    await("the usual time", usual.plus(SOON)),
                    () -> assertThat(since(injection.orderedAt())).isGreaterThan(usual));
            check(
                    "Nomad still takes the lost client for ready, and has not replaced its task",
                    TimingError.unless(() -> {
                        assertThat(registered(lost).isReady()).as("ready").isTrue();
                        assertThat(nodes(job)).hasSize(COUNT).contains(lost.name());
                    }));
        });
        checkCount(job);
    }

    private RunningJob runOnEachMachine() {
        RunningJob job = run(shipped("spread"));
        premise(
                "a task runs on each machine",
                await("running tasks", JobWaits.GET_HEALTHY),
                () -> assertThat(nodes(job)).containsExactlyInAnyOrderElementsOf(names(clients())));
        return job;
    }

    /** Cuts a machine's power, checks that both systems go on, and starts it again. */
    private void lose(NodeSpec lost, Consumer<Injection> meanwhile) {
        List<NodeSpec> others = without(lost, clients());
        List<RaftSteps> systems = List.of(RaftSteps.consul(cluster, story), RaftSteps.nomad(cluster, story));
        systems.forEach(raft -> raft.recordLeader(raft.leader()));
        cluster.clients().askServersOtherThan(lost);
        Map<RaftSteps, WriteTraffic> written = new LinkedHashMap<>();
        try (var injection = inject("cut the power of " + lost.name(), new MachineFault(lost.name()))) {
            premise("the machine is down", injection::awaitEffect);
            for (RaftSteps raft : systems) {
                written.put(raft, checkGoesOn(raft, others));
            }
            check(
                    "Consul reports the machine as failed",
                    await(
                            "a failed member",
                            JobWaits.GET_HEALTHY.plus(
                                    cluster.systems().consul().timers().slack())),
                    () -> assertThat(cluster.systems().consul().members(others.get(0)))
                            .noneMatch(member -> member.name().equals(lost.name()) && member.isAlive()));
            meanwhile.accept(injection);
            step("start the machine again", injection::heal);
            step("wait until its agents answer", injection::awaitHealed);
        }
        awaitReady();
        written.forEach((raft, traffic) -> raft.checkNoWriteLost(traffic));
        KnownDifference.UNSYNCED_WRITES.noteOn(cluster.timeline());
    }

    /** Returns the stopped writes that show it. */
    private WriteTraffic checkGoesOn(RaftSteps raft, List<NodeSpec> others) {
        AgentSystem system = raft.system();
        String name = system.agent().title();
        raft.recordLeader(step(
                "wait until one of the other machines leads " + name,
                () -> await("a leader of " + name, raft.electionTime().twice())
                        .pollInterval(RaftSteps.PRECISION)
                        .until(() -> system.leader(others), others::contains)));
        long led = now();
        WriteTraffic traffic = raft.writeThrough(others, RaftSteps.CALL_TIMEOUT);
        try (traffic) {
            raft.awaitWrites("by the two servers of " + name, traffic, led);
        }
        return traffic;
    }

    private void checkCount(RunningJob job) {
        check(
                "each task has one process after the machine's return",
                Safety.within(await("running tasks", JobWaits.GET_HEALTHY), () -> {
                    assertThat(nodes(job)).hasSize(COUNT);
                    assertThat(cluster.machines().all().stream()
                                    .flatMap(machine -> MachineProcess.matching(machine, "sleep 86421").stream()))
                            .as("processes")
                            .hasSize(COUNT);
                }));
    }

    /** The client of each allocation that Nomad takes for running. */
    private static List<String> nodes(RunningJob job) {
        return job.allocations().stream()
                .filter(Allocation::isMeantToRunAndDoes)
                .map(Allocation::nodeName)
                .toList();
    }
}
