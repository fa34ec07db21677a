package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Injection;
import io.nonet.chaos.NetworkFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.Replacement;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A Nomad client that runs one task of a job is cut off from all other nodes. Nomad starts a replacement in time, and once the network is
 * healed each task runs exactly once.
 *
 * <p>During the fault the task runs twice: nobody can tell the client to stop it, and Nomad does not promise that (a group can ask for
 * {@code stop_after_client_disconnect}). The job decides how the servers treat the old allocation:
 *
 * <ul>
 *   <li><b>lost</b>, the default: the client is down. The old allocation is stopped when the client returns.
 *   <li><b>unknown</b>, with {@code max_client_disconnect} or {@code disconnect}: the client is disconnected. When it returns, one of the
 *       two allocations stays: the new one if its placement scored higher, otherwise the old one ({@code computeStopByReconnecting} in
 *       {@code scheduler/reconcile.go} of Nomad 1.4.3). With this job both have been seen.
 * </ul>
 */
@NonetTest(config = "/topologies/three-clients.yaml", moreServers = true)
@Scenario(
        name = "disconnected-client",
        summary = "Nomad replaces the tasks of an unreachable client, each exactly once.",
        typicalSeconds = 80)
record DisconnectedClientScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** The numbers of the job's three tasks. */
    private static final List<Integer> EACH_ONCE = List.of(0, 1, 2);
    /** The command of the tasks. This number is used by these jobs only; the task's own number follows it. */
    private static final String PROCESS = "^[^ ]*sleep 86421 ";
    /** Long enough to see a task that is stopped by mistake, or one that is started again. */
    private static final Duration STAYS_SO = Duration.ofSeconds(3);

    /**
     * The {@code delay} in the {@code reschedule} block of the jobs whose tasks become unknown. Some versions of Nomad wait for it ({@code
     * updateByReschedulable} in {@code scheduler/reconcile_util.go} of Nomad 1.6.3). Lost tasks are replaced at once.
     */
    private static final Duration RESCHEDULE_DELAY = Duration.ofSeconds(5);

    /**
     * From the end of the fault until the duplicate task is stopped.
     *
     * <p>The client soon retries a heartbeat that is less than 30 s late ({@code getHeartbeatRetryIntv} in {@code client/client.go}), and
     * retries each call for {@code RPCHoldTimeout} of {@code client/config/config.go}. {@code kill_timeout} is {@code DefaultKillTimeout}
     * in {@code nomad/structs/structs.go}.
     */
    static final Bound LOST_STOPPED = new Bound(
            2 + 5 + 5 + 5,
            "s",
            "heartbeat retry 2 s + RPC hold timeout 5 s + kill_timeout 5 s + 5 s for a busy machine");

    /**
     * The time from the end of the fault until the duplicate task is stopped, for a client that is disconnected and not down. Until its
     * next heartbeat the servers refuse its updates of allocations ({@code UpdateAlloc} in {@code nomad/node_endpoint.go}), and the
     * scheduler waits for them. The client sends them again after {@code allocSyncRetryIntv} in {@code client/client.go}, plus a random
     * part of it.
     */
    static final Bound UNKNOWN_STOPPED = new Bound(
            2 + 2 * 5 + 5 + 5,
            "s",
            "heartbeat retry 2 s + 2 × allocSyncRetryIntv 5 s + kill_timeout 5 s + 5 s for a busy machine");

    @Test
    @DisplayName("Nomad replaces a lost task and stops the old one")
    void itsTaskIsLostAndReplaced() {
        disconnectClient(
                "spread",
                "lost",
                Duration.ZERO,
                LOST_STOPPED,
                allocation -> assertThat(allocation.desiredStatus()).isEqualTo("stop"));
    }

    @Test
    @DisplayName("Nomad replaces an unknown task and keeps one of the two")
    void itsTaskIsUnknownAndOneOfTheTwoGoesOn() {
        disconnectClient(
                VersionFacts.DISCONNECT_BLOCK.holdsFor(
                                cluster.topology().versions().nomad())
                        ? "spread-disconnect"
                        : "spread-reconnecting",
                "unknown",
                RESCHEDULE_DELAY,
                UNKNOWN_STOPPED,
                allocation -> assertThat(allocation.clientStatus())
                        .isEqualTo(allocation.desiredStatus().equals("run") ? "running" : "complete"));
    }

    private void disconnectClient(
            String jobId, String status, Duration delay, Bound stopped, Consumer<Allocation> checkOldTask) {
        NodeSpec client = clients().get(0);
        List<NodeSpec> others = without(client, clients());
        Replacement replacement = Replacement.expected(cluster, cluster.systems(), story, delay);
        RunningJob job = step("run a job with a task on every client", () -> RunningJob.run(cluster, shipped(jobId)));
        premise("each task runs once", await("each task once", SOON), () -> requireEachOnce(job));
        Allocation oldTask = job.runningOn(client).get(0);
        replacement.awaitHeartbeats(List.of(client));
        try (var cut =
                inject("cut " + client.name() + " off from all other nodes", NetworkFault.drop(isolate(client)))) {
            long lostAt = now();
            premise("the fault took effect", cut::awaitEffect);
            replacement.awaited(
                    "wait until its task runs on another client",
                    "replacement-time",
                    lostAt,
                    () -> assertThat(taskProcesses(others)).isEqualTo(EACH_ONCE));
            check(
                    "Nomad reports the old task as " + status,
                    await("the status of the old task", SOON),
                    () -> assertThat(read(oldTask).clientStatus()).isEqualTo(status));
            premise(
                    "the old task still runs on the disconnected client",
                    () -> assertThat(taskProcesses(List.of(client))).isEqualTo(numbers(Stream.of(oldTask))));
            heal(job, cut, afterLongSilence(stopped));
        }
        check(
                "Nomad wants each task to run once",
                () -> assertThat(numbers(job.allocations().stream()
                                .filter(allocation -> allocation.desiredStatus().equals("run"))))
                        .isEqualTo(EACH_ONCE));
        check("Nomad handled the " + status + " task correctly", () -> checkOldTask.accept(read(oldTask)));
        awaitReady();
    }

    /** A client whose heartbeat is over 30 s late retries only every 30 to 60 s. Slower timers make the fault last that long. */
    private Bound afterLongSilence(Bound usual) {
        return cluster.systems().nomad().timers().clientGivenUp().toSeconds() <= 30
                ? usual
                : new Bound(usual.limit() + 60, "s", usual.formula() + " + 60 s between late heartbeats");
    }

    private void heal(RunningJob job, Injection cut, Bound bound) {
        long healing = now();
        step("heal the network", cut::heal);
        step("wait until each task runs once", await("no task runs twice", bound.twice()), () -> requireEachOnce(job));
        measure("time-to-stop-duplicate-task", since(healing), bound);
        step("wait until all links work again", cut::awaitHealed);
        check(
                "each task still runs once",
                Safety.within(await("each task once", SOON).during(STAYS_SO), () -> requireEachOnce(job)));
    }

    /** Asserts that each task runs once, both as a process and as reported by Nomad, on the same client. */
    private void requireEachOnce(RunningJob job) {
        List<NodeSpec> clients = clients();
        assertThat(taskProcesses(clients)).as("processes on all clients").isEqualTo(EACH_ONCE);
        for (NodeSpec client : clients) {
            assertThat(numbers(job.allocations().stream()
                            .filter(allocation ->
                                    allocation.nodeName().equals(client.name()) && allocation.isRunning())))
                    .as("tasks that Nomad reports on " + client.name())
                    .isEqualTo(taskProcesses(List.of(client)));
        }
    }

    private Allocation read(Allocation allocation) {
        return cluster.nomad().allocations().read(allocation.id()).orElseThrow();
    }

    /** The numbers in the allocations' names, such as {@code job.group[2]}, in order. */
    private static List<Integer> numbers(Stream<Allocation> allocations) {
        return allocations
                .map(Allocation::name)
                .map(name -> Integer.valueOf(name.substring(name.lastIndexOf('[') + 1, name.length() - 1)))
                .sorted()
                .toList();
    }

    /** The numbers of the tasks that run as processes on these nodes, in order, including those that Nomad does not know. */
    private List<Integer> taskProcesses(List<NodeSpec> nodes) {
        return nodes.stream()
                .flatMap(node -> MachineProcess.matching(cluster.machines().of(node), PROCESS).stream())
                .map(MachineProcess::commandLine)
                .map(line -> Integer.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .sorted()
                .toList();
    }
}
