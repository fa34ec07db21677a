package io.nonet.scenarios.nomad;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.MachineFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobStub;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.BatchWork;
import io.nonet.scenarios.internal.Replacement;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A client loses power while it runs batch work. Other clients repeat that work: Nomad promises that it is done at least once, not at most
 * once. The task of a {@code sysbatch} job belongs to its client, and is lost.
 */
@NonetTest(config = "/topologies/three-clients.yaml", moreServers = true)
@Scenario(
        name = "batch-under-fault",
        summary = "Other clients redo the batch work of a client that dies.",
        typicalSeconds = 140)
record BatchUnderFaultScenario(RunningCluster cluster, Story story) implements BatchWork {
    private static final List<String> ORDERS = List.of("bread", "milk", "salt");
    /** Long enough for all units to begin, and for the client to be powered off before one is done, also on a slow machine. */
    private static final Duration UNIT_TIME = Duration.ofSeconds(25);

    /** Nomad's default: the job files set none. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    @Test
    @DisplayName("another client redoes the batch work of a dead client")
    void noUnitIsLostWithAClient() {
        Replacement replacement = expectReplacement();
        RunningJob batch = runBatchAndAwaitUnits(UNIT_TIME);
        String client = clients().get(0).name();
        Set<String> interrupted = powerOffClient(client, replacement, Set.of(), () -> List.of(batch.id()));
        premise(
                "the client was running two units of work",
                () -> assertThat(interrupted).hasSize(2));
        Map<String, Integer> done = marks().timesDone(UNITS);
        check(
                "every unit of work was done",
                () -> assertThat(done)
                        .hasSize(UNITS.size())
                        .allSatisfy((unit, times) -> assertThat(times).isPositive()));
        measure(
                "units-done-more-than-once",
                done.values().stream().filter(times -> times > 1).toList().size(),
                "units");
        check("no unit of work was done twice", () -> assertThat(done.values()).containsOnly(1));
    }

    @Test
    @DisplayName("dispatched and periodic work is redone, a sysbatch task is lost")
    void whatWasDispatchedOrDueIsDoneElsewhereAndAClientsOwnUnitIsLost() {
        Replacement replacement = expectReplacement();
        RunningJob periodic = run(withUnitsOf("periodic", UNIT_TIME));
        RunningJob dispatched = run(withUnitsOf("parameterized", UNIT_TIME));
        RunningJob sysbatch = run(withUnitsOf("sysbatch", UNIT_TIME));
        ORDERS.forEach(unit -> step("dispatch " + unit, () -> dispatch(dispatched, unit, unit)));
        int clients = clients().size();
        awaitRunningUnits(1 + ORDERS.size() + clients);
        JobStub due = children(periodic.id()).get(0);
        String client =
                cluster.nomad().jobs().history(due.id()).allocations().get(0).nodeName();

        Set<String> interrupted = powerOffClient(client, replacement, Set.of(client), () -> {
            check(
                    "Nomad launched no second run of the periodic job",
                    () -> assertThat(children(periodic.id())).hasSize(1));
            step("stop the periodic job", () -> cluster.nomad().jobs().stop(periodic.id(), false));
            Stream<String> orders = children(dispatched.id()).stream().map(JobStub::id);
            return Stream.concat(orders, Stream.of(due.id(), sysbatch.id())).toList();
        });
        premise(
                "the client was running the periodic job and its own sysbatch task",
                () -> assertThat(interrupted).contains(BatchWork.unitOfRun(due), client));
        Map<String, Integer> done = marks().timesDone(Set.of(client));
        check(
                "the dead client's own sysbatch task was not done",
                () -> assertThat(done).containsEntry(client, 0));
        check(
                "all other units of work were done once",
                () -> assertThat(done)
                        .hasSize(1 + ORDERS.size() + clients)
                        .allSatisfy((unit, times) -> assertThat(times).isEqualTo(unit.equals(client) ? 0 : 1)));
    }

    /** Waits for heartbeats. Must come first: work would be done while this waits. */
    private Replacement expectReplacement() {
        Replacement replacement = Replacement.expected(cluster, cluster.systems(), story);
        replacement.awaitHeartbeats(clients());
        return replacement;
    }

    /**
     * Powers a client off, and waits until other clients have begun its interrupted units again.
     *
     * @param lost units that are not repeated
     * @param jobsToAwait runs then, and returns the ids of jobs whose end to wait for
     * @return the interrupted units
     */
    private Set<String> powerOffClient(
            String client, Replacement replacement, Set<String> lost, Supplier<List<String>> jobsToAwait) {
        Set<String> there = cluster.nomad().allocations().list().stream()
                .filter(allocation -> allocation.nodeName().equals(client))
                .map(Allocation::id)
                .collect(toSet());
        Set<String> interrupted;
        Marks before;
        try (var death = inject("power off " + client, new MachineFault(client))) {
            long down = now();
            premise("the client is down", death::awaitEffect);
            interrupted = marks().interruptedUnits(there);
            Map<String, Integer> begun = new TreeMap<>(marks().timesBegun(Set.of()));
            interrupted.stream().filter(unit -> !lost.contains(unit)).forEach(unit -> begun.put(unit, 2));
            replacement.awaited(
                    "wait until other clients restart its work",
                    "time-to-restart-work-elsewhere",
                    down,
                    () -> assertThat(marks().timesBegun(Set.of())).isEqualTo(begun));
            new Workarounds(cluster.topology(), cluster.nomad()).evaluateSkippedJobs(cluster.timeline());
            jobsToAwait.get().forEach(job -> awaitEnded(job, UNIT_TIME.plus(KNOWN)));
            check(
                    "only interrupted work was started again",
                    () -> assertThat(marks().timesBegun(Set.of())).isEqualTo(begun));
            before = marks();
        }
        awaitReturn(client, there, before);
        return interrupted;
    }

    /** Waits until the client is back. It may start its old tasks again until it learns that they are lost: nomad issue 17424. */
    private void awaitReturn(String client, Set<String> lost, Marks before) {
        awaitReady();
        Machine machine = cluster.machines().of(client);
        check(
                "no task runs on " + client + " any more",
                Safety.within(
                        await("no task process on " + client, SOON.plus(KILL_TIMEOUT)),
                        () -> assertThat(MachineProcess.matching(machine, MachineProcess.EXECUTOR))
                                .isEmpty()));
        List<String> since = marks().allocationsBegunSince(before);
        measure("units-restarted-by-returned-client", since.size(), "units");
        check(
                "no new allocation started work after the client's return",
                () -> assertThat(since).isSubsetOf(lost));
    }
}
