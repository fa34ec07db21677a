package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.BatchWork;
import io.nonet.scenarios.internal.DrainWatch;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients are drained as for maintenance. Services move to other clients as their job file says, and no request fails. Batch work finishes,
 * or is stopped and, on versions that do that, repeated. System jobs stay, or stop last, as requested.
 */
@NonetTest
@Needs(clients = 3, shippedJobs = true)
@Scenario(
        name = "node-drain",
        summary = "A drain moves tasks to other clients, and no request fails.",
        typicalSeconds = 160)
record NodeDrainScenario(RunningCluster cluster, Story story) implements BatchWork {
    /** Longer than all moves and units of work take. */
    private static final Duration LATE_DEADLINE = Duration.ofMinutes(1);

    /** Later than Nomad could report a task without a check as healthy. */
    private static final Duration SLOW_START = Duration.ofSeconds(5);
    /** The first of two such moves ends after {@link DrainWatch#SHORT_DEADLINE}. */
    private static final Duration TOO_SLOW_START = Duration.ofSeconds(10);
    /** So long that no unit of work is done before the short deadline, however late the drain starts. */
    private static final Duration LONG_UNITS = Duration.ofSeconds(15);

    @Test
    @DisplayName("a drain moves a service one allocation at a time")
    @Tag("smoke")
    @Needs(consul = true)
    void aServiceMovesOneByOneAndNoRequestFails() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", healthyAfter(SLOW_START), DrainWatch.COUNT);
            RunningJob everywhere =
                    workload.run("everywhere", this::onClients, clients().size());
            DrainSpec how = DrainSpec.within(LATE_DEADLINE);
            DrainWatch watch = watch(how, 1);
            watch.checkMovesOneByOne(workload, web, () -> operator().drain(how, name(0)));
            checkRunsOn("the system job left the client, too", everywhere, name(1), name(2));
            watch.checkSystemJobStoppedLast(everywhere);
            watch.end();
            workload.awaitHealthy(everywhere, clients().size());
        }
    }

    @Test
    @DisplayName("two drains at once still move one allocation at a time")
    @Needs(consul = true)
    void twoClientsAreLeftOneAllocationAtATime() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", job -> onClients(job).withCount(DrainWatch.COUNT), DrainWatch.COUNT);
            RunningJob everywhere =
                    workload.run("everywhere", this::onClients, clients().size());
            DrainSpec how = DrainSpec.within(LATE_DEADLINE).keepingSystemJobs();
            DrainWatch watch = watch(how, 2);
            watch.checkMovesOneByOne(workload, web, () -> operator().drain(how, name(0), name(1)));
            checkRunsOn("the whole service runs on the remaining client", web, name(2));
            checkRunsOn("the system job stays on all clients, as requested", everywhere, name(0), name(1), name(2));
            watch.end();
        }
    }

    @Test
    @DisplayName("batch work that fits the deadline finishes before the drain ends")
    @Needs(consul = true)
    void workThatWasBegunIsFinishedBeforeTheDeadline() {
        RunningJob batch = runBatchAndAwaitUnits(Duration.ofSeconds(6));
        DrainSpec how = DrainSpec.within(LATE_DEADLINE);
        DrainWatch watch = watch(how, 1);
        premise(
                "work is running on the client",
                () -> assertThat(watch.leaving()).isNotEmpty());
        watch.during(() -> operator().drain(how, name(0)));
        awaitEnded(batch.id(), LATE_DEADLINE);
        check(
                "work on the drained client finished there",
                () -> assertThat(marks().finishedAllocations()).containsAll(watch.leaving()));
        checkEachRanOnce(UNITS);
        watch.end();
    }

    @Test
    @DisplayName("batch work that exceeds the deadline is stopped, and redone where Nomad does that")
    @Needs(consul = true)
    void workThatTakesLongerThanTheDeadlineIsDoneElsewhere() {
        RunningJob batch = runBatchAndAwaitUnits(LONG_UNITS);
        DrainSpec how = DrainSpec.within(Duration.ofSeconds(2));
        DrainWatch watch = watch(how, 1);
        premise(
                "work is running on the client",
                () -> assertThat(watch.leaving()).isNotEmpty());
        watch.during(() -> operator().drain(how, name(0)));
        watch.checkNoTaskRuns();
        check(
                "work on the drained client did not finish",
                () -> assertThat(marks().finishedAllocations()).doesNotContainAnyElementsOf(watch.leaving()));
        awaitEnded(batch.id(), LATE_DEADLINE);
        checkRedone(watch.leaving());
        watch.end();
    }

    @Test
    @DisplayName("a forced drain stops everything at once")
    @Needs(consul = true)
    void aForcedDrainStopsAllAtOnceAndAllComesBack() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", healthyAfter(SLOW_START), DrainWatch.COUNT);
            DrainSpec how = DrainSpec.forced();
            DrainWatch watch = watch(how, 1);
            watch.checkStopsAtOnce(workload, web, () -> operator().drain(how, name(0)));
            watch.end();
        }
    }

    @Test
    @DisplayName("a service that cannot move in time is stopped at the deadline")
    @Needs(consul = true)
    void aServiceThatCannotMoveInTimeIsStoppedAtTheDeadline() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", healthyAfter(TOO_SLOW_START), DrainWatch.COUNT);
            DrainSpec how = DrainSpec.within(DrainWatch.SHORT_DEADLINE);
            DrainWatch watch = watch(how, 1);
            watch.checkStopsAtDeadline(workload, web, () -> operator().drain(how, name(0)));
            watch.end();
        }
    }

    @Test
    @DisplayName("a drain moves a service that Nomad itself lists, and no request fails")
    void aServiceWithoutConsulMoves() {
        JobSpec spec = shipped("web")
                .with(job -> job.withObject("/TaskGroups/0/Services/0").put("Provider", "nomad"));
        RunningJob web = step("run a service that Nomad lists", () -> RunningJob.run(cluster, spec));
        step("wait until it is healthy", () -> web.awaitHealthy());
        DrainSpec how = DrainSpec.within(LATE_DEADLINE);
        DrainWatch watch = watch(how, 1);
        premise(
                "an instance runs on the client",
                () -> assertThat(watch.leaving()).isNotEmpty());
        try (var traffic = TrafficSender.discoveringInNomad(cluster, cluster.machines(), "web")) {
            watch.during(() -> operator().drain(how, name(0)));
            watch.checkNoTaskRuns();
            step("wait until the service is healthy again", () -> web.awaitHealthy());
            traffic.awaitAnswers();
            premise(
                    "requests were answered",
                    () -> assertThat(traffic.answersSince(0)).isGreaterThanOrEqualTo(WorkloadSteps.ENOUGH_ANSWERS));
            check(
                    "no request failed",
                    TimingError.unless(() -> assertThat(traffic.failures()).isEmpty()));
        }
        watch.end();
    }

    /** Three clients, however many the cluster has, since the tests count the allocations on each. */
    @Override
    public List<NodeSpec> clients() {
        return BatchWork.super.clients().subList(0, 3);
    }

    @Override
    public JobSpec shipped(String job) {
        return onClients(BatchWork.super.shipped(job));
    }

    private JobSpec onClients(JobSpec job) {
        return job.with(json -> json.withArray("/Constraints")
                .addObject()
                .put("LTarget", "${node.unique.name}")
                .put("Operand", "set_contains_any")
                .put("RTarget", String.join(",", names(clients()))));
    }

    /** Sets the job's count, and delays the start of its web server, so that each instance passes its check late. */
    private UnaryOperator<JobSpec> healthyAfter(Duration delay) {
        return web -> onClients(web)
                .withCount(DrainWatch.COUNT)
                .with(job -> job.withObject("/TaskGroups/0/Tasks/0/Config")
                        .put("command", "sh")
                        .putArray("args")
                        .add("-c")
                        .add("sleep " + delay.toSeconds() + "; exec nginx -c $NOMAD_TASK_DIR/nginx.conf"));
    }

    /** Checks that the work of these stopped allocations was done elsewhere, on versions of Nomad that do that. */
    private void checkRedone(Set<String> begun) {
        Map<String, Integer> done = marks().timesDone(UNITS);
        if (VersionFacts.DROPS_DRAINED_BATCH_WORK.holdsIn(cluster.topology())) {
            // Some of these versions redo it after all, if something else makes them evaluate the job.
            Set<String> stopped = marks().interruptedUnits(begun);
            check(
                    "all other units of work were done once, and none twice",
                    () -> assertThat(done)
                            .hasSameSizeAs(UNITS)
                            .allSatisfy(
                                    (unit, times) -> assertThat(times).isBetween(stopped.contains(unit) ? 0 : 1, 1)));
            measure("units-never-done", Collections.frequency(done.values(), 0), "units");
        } else {
            check(
                    "each unit of work was still done once",
                    () -> assertThat(done.values()).hasSameSizeAs(UNITS).containsOnly(1));
        }
    }

    private void checkRunsOn(String claim, RunningJob job, String... clients) {
        check(
                claim,
                () -> assertThat(job.running()).extracting(Allocation::nodeName).containsOnly(clients));
    }

    /** Watches this number of clients, from the first on. */
    private DrainWatch watch(DrainSpec how, int count) {
        return new DrainWatch(cluster, story, how, clients().subList(0, count));
    }

    private String name(int client) {
        return clients().get(client).name();
    }
}
