package io.nonet.scenarios.nomad;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.internal.ShippedJobs;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.TimingError;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.workload.Instances;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.LongRequests;
import io.nonet.scenarios.workload.LongRequests.Ended;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.WorkloadStory;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.VersionFacts;
import io.nonet.trial.internal.observe.Task;
import io.nonet.trial.internal.run.SoundJob;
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
public record NodeDrainScenario(Cluster cluster, Story story) implements BatchWork {
    /** Two for each client, so that moving one at a time differs from moving all at once. */
    private static final int COUNT = 6;
    /**
     * Lines of a slow answer, which takes nine seconds by the job file. Nomad stops its task after {@code shutdown_delay}, 2 s, or later.
     * It has {@code kill_timeout}, 10 s, from then on.
     */
    private static final int SLOW_LINES = 18;
    /** Longer than all moves and units of work take. */
    private static final Duration LATE_DEADLINE = Duration.ofMinutes(1);

    /** Passes before the first of two moves that take {@link #TOO_SLOW_START} is done. */
    private static final Duration SHORT_DEADLINE = Duration.ofSeconds(5);
    /** {@code BatchUpdateInterval} in {@code nomad/drainer/drainer.go} of Nomad 1.4.3; earlier than such a move is done. */
    private static final Bound STOPPED_AT_DEADLINE = new Bound(
            SHORT_DEADLINE.toSeconds() + 1 + 5, "s", "deadline 5 s + BatchUpdateInterval 1 s + 5 s for a busy machine");
    /** Later than Nomad could report a task without a check as healthy. */
    private static final Duration SLOW_START = Duration.ofSeconds(5);

    private static final Duration TOO_SLOW_START = Duration.ofSeconds(10);
    /** So long that no unit of work is done before the short deadline, however late the drain starts. */
    private static final Duration LONG_UNITS = Duration.ofSeconds(15);

    @Test
    @DisplayName("a drain moves a service one allocation at a time")
    @Tag("smoke")
    @Needs(consul = true)
    public void aServiceMovesOneByOneAndNoRequestFails() {
        try (var workload = WorkloadStory.begin(cluster, story)) {
            RunningJob web = workload.run("web", healthyAfter(SLOW_START), COUNT);
            RunningJob everywhere =
                    workload.run("everywhere", this::onClients, clients().size());
            Drain drain = drain(0, DrainSpec.within(LATE_DEADLINE));
            List<Allocation> leaving = drain.running();
            drainUnderTraffic(workload, web, List.of(drain));
            check("the system job left the client, too", () -> assertThat(nodes(everywhere))
                    .containsExactlyInAnyOrder(name(1), name(2)));
            check(
                    "the system job was stopped last",
                    () -> assertThat(drain.jobsInStopOrder(leaving)).last().isEqualTo(everywhere.id()));
            drain.end();
            workload.awaitHealthy(everywhere, clients().size());
        }
    }

    @Test
    @DisplayName("two drains at once still move one allocation at a time")
    @Needs(consul = true)
    void twoClientsAreLeftOneAllocationAtATime() {
        try (var workload = WorkloadStory.begin(cluster, story)) {
            RunningJob web = workload.run("web", job -> onClients(job).withCount(COUNT), COUNT);
            RunningJob everywhere =
                    workload.run("everywhere", this::onClients, clients().size());
            Drain first = drain(0, DrainSpec.within(LATE_DEADLINE).keepingSystemJobs());
            Drain second = drain(1, DrainSpec.within(LATE_DEADLINE).keepingSystemJobs());
            drainUnderTraffic(workload, web, List.of(first, second));
            check("the whole service runs on the remaining client", () -> assertThat(nodes(web))
                    .containsExactly(name(2)));
            check("the system job stays on all clients, as requested", () -> assertThat(nodes(everywhere))
                    .containsExactlyInAnyOrder(name(0), name(1), name(2)));
            first.end();
            second.end();
        }
    }

    @Test
    @DisplayName("batch work that fits the deadline finishes before the drain ends")
    @Needs(consul = true)
    void workThatWasBegunIsFinishedBeforeTheDeadline() {
        RunningJob batch = runBatchAndAwaitUnits(Duration.ofSeconds(6));
        Drain drain = drain(0, DrainSpec.within(LATE_DEADLINE));
        Set<String> begun = drain.running().stream().map(Allocation::id).collect(toSet());
        premise("work is running on the client", () -> assertThat(begun).isNotEmpty());
        drain.begin();
        drain.awaitComplete();
        awaitEnded(batch.id(), LATE_DEADLINE);
        check("work on the drained client finished there", () -> assertThat(marks().finishedAllocations())
                .containsAll(begun));
        checkEachRanOnce(UNITS);
        drain.end();
    }

    @Test
    @DisplayName("batch work that exceeds the deadline is stopped, and redone where Nomad does that")
    @Needs(consul = true)
    void workThatTakesLongerThanTheDeadlineIsDoneElsewhere() {
        RunningJob batch = runBatchAndAwaitUnits(LONG_UNITS);
        Drain drain = drain(0, DrainSpec.within(Duration.ofSeconds(2)));
        Set<String> begun = drain.running().stream().map(Allocation::id).collect(toSet());
        premise("work is running on the client", () -> assertThat(begun).isNotEmpty());
        drain.begin();
        drain.awaitComplete();
        check("no drained task still runs on the client", () -> assertThat(drain.taskProcesses())
                .isEmpty());
        check("work on the drained client did not finish", () -> assertThat(marks().finishedAllocations())
                .doesNotContainAnyElementsOf(begun));
        awaitEnded(batch.id(), LATE_DEADLINE);
        Map<String, Integer> done = marks().timesDone(UNITS);
        if (VersionFacts.DROPS_DRAINED_BATCH_WORK.holdsIn(cluster.topology())) {
            // Some of these versions redo it after all, if something else makes them evaluate the job.
            Set<String> stopped = marks().interruptedUnits(begun);
            check("all other units of work were done once, and none twice", () -> assertThat(done)
                    .hasSameSizeAs(UNITS)
                    .allSatisfy((unit, times) -> assertThat(times).isBetween(stopped.contains(unit) ? 0 : 1, 1)));
            measure("units-never-done", Collections.frequency(done.values(), 0), "units");
        } else {
            check(
                    "each unit of work was still done once",
                    () -> assertThat(done.values()).hasSameSizeAs(UNITS).containsOnly(1));
        }
        drain.end();
    }

    @Test
    @DisplayName("a forced drain stops everything at once")
    @Needs(consul = true)
    void aForcedDrainStopsAllAtOnceAndAllComesBack() {
        try (var workload = WorkloadStory.begin(cluster, story)) {
            RunningJob web = workload.run("web", healthyAfter(SLOW_START), COUNT);
            Drain drain = drain(0, DrainSpec.forced());
            int there = drain.running().size();
            premise("more than one allocation runs on the client", () -> assertThat(there)
                    .isGreaterThan(1));
            try (var traffic = workload.askFor("web")) {
                drain.begin();
                check(
                        "Nomad stops all allocations on the client at once",
                        await("all allocations told to stop", SOON),
                        () -> assertThat(drain.running())
                                .extracting(Allocation::desiredStatus)
                                .hasSize(there)
                                .containsOnly("stop"));
                awaitForcedMove(workload, web, drain, traffic);
            }
        }
    }

    @Test
    @DisplayName("a service that cannot move in time is stopped at the deadline")
    @Needs(consul = true)
    void aServiceThatCannotMoveInTimeIsStoppedAtTheDeadline() {
        try (var workload = WorkloadStory.begin(cluster, story)) {
            RunningJob web = workload.run("web", healthyAfter(TOO_SLOW_START), COUNT);
            Drain drain = drain(0, DrainSpec.within(SHORT_DEADLINE));
            List<Allocation> leaving = drain.running();
            premise("more than one allocation runs on the client", () -> assertThat(leaving)
                    .hasSizeGreaterThan(1));
            try (var traffic = workload.askFor("web")) {
                long start = now();
                drain.begin();
                step(
                        "wait until Nomad tells all allocations to stop",
                        await("all allocations told to stop", STOPPED_AT_DEADLINE.twice()),
                        () -> assertThat(drain.newest(leaving))
                                .extracting(Allocation::desiredStatus)
                                .containsOnly("stop"));
                Duration told = since(start);
                check("Nomad did not stop all of them before the deadline", () -> assertThat(told)
                        .isGreaterThanOrEqualTo(SHORT_DEADLINE));
                measure("time-until-told-to-stop", told, STOPPED_AT_DEADLINE);
                awaitForcedMove(workload, web, drain, traffic);
            }
        }
    }

    @Test
    @DisplayName("a drain moves a service that Nomad itself lists, and no request fails")
    void aServiceWithoutConsulMoves() {
        JobFile job = new SoundJob(ShippedJobs.driver(cluster.topology()), false, false, true).prepare(cluster);
        Trial.of(job)
                .against(Disturbance.DRAINED_CLIENT)
                .withoutControl()
                .run(cluster)
                .requireSurvived();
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

    /** Waits for the end of a drain that stops a service without care. Checks that nothing of it is left, and that the job recovers. */
    private void awaitForcedMove(WorkloadStory workload, RunningJob web, Drain drain, ServiceTraffic traffic) {
        drain.awaitComplete();
        drain.checkNothingLeft(workload);
        workload.awaitHealthy(web, COUNT);
        workload.enoughAnswers("after the drain", traffic, now());
        workload.someMayHaveFailed("instances stop before their replacements are healthy", traffic);
        check("no instance runs on the drained client", () -> assertThat(nodes(web))
                .doesNotContain(name(0)));
        drain.end();
    }

    /** Sets the job's count, and delays the start of its web server, so that each instance passes its check late. */
    private UnaryOperator<JobSpec> healthyAfter(Duration delay) {
        return web -> onClients(web).withCount(COUNT).with(job -> job.withObject("/TaskGroups/0/Tasks/0/Config")
                .put("command", "sh")
                .putArray("args")
                .add("-c")
                .add("sleep " + delay.toSeconds() + "; exec nginx -c $NOMAD_TASK_DIR/nginx.conf"));
    }

    /** Drains clients under traffic, and checks what must hold for each drain of a service that is made for it. */
    private void drainUnderTraffic(WorkloadStory workload, RunningJob web, List<Drain> drains) {
        for (Drain drain : drains) {
            premise("instances of the service run on " + drain.node().name(), () -> assertThat(
                            workload.servicesOn(drain.node()))
                    .hasSize(COUNT / clients().size()));
        }
        Set<String> drained = drains.stream().map(drain -> drain.node().name()).collect(toSet());
        try (var instances = Instances.followAtAgents(cluster, "web", new LateChecks());
                var traffic = workload.askFor("web");
                var slowRequests = startSlowRequests(instances.now().stream()
                        .filter(instance -> drained.contains(instance.node().name()))
                        .toList())) {
            List<Allocation> leaving = drains.stream()
                    .flatMap(drain -> web.runningOn(drain.node()).stream())
                    .toList();
            long start = now();
            drains.forEach(Drain::begin);
            for (Drain drain : drains) {
                drain.awaitComplete();
                drain.checkNothingLeft(workload);
            }
            checkFinished(slowRequests);
            check(
                    "every drained task shut down gracefully (exit code 0, not killed)",
                    () -> Task.requireGracefulShutdown(cluster.nomad(), leaving));
            workload.awaitHealthy(web, COUNT);
            workload.noMoreThanOneMissed(instances, COUNT, start);
            workload.enoughAnswers("at the end", traffic, now());
            workload.noneFailed(traffic);
        }
    }

    /** Sends each instance a slow request. Its task must finish the answer although Nomad stops it meanwhile. */
    private LongRequests startSlowRequests(List<ServiceInstance> instances) {
        return step(
                "start " + instances.size() + " slow requests", () -> LongRequests.begin(cluster, instances, "/slow"));
    }

    /** Checks that all slow requests got full answers, also those whose task was told to stop meanwhile. */
    private void checkFinished(LongRequests requests) {
        List<Ended> ended = step("wait until the slow requests have ended", requests::await);
        premise("Nomad stopped a task while it was answering", () -> assertThat(ended)
                .anyMatch(one -> Task.of(cluster.nomad(), one.allocation()).stream()
                        .flatMap(task -> task.stopRequestedAt().stream())
                        .anyMatch(told -> told.isBefore(one.at()))));
        check("every slow request got its full answer", TimingError.unless(() -> assertThat(ended)
                .allSatisfy(one -> assertThat(one.answer().body())
                        .as(one.answer().toString())
                        .isEqualTo(("all of " + one.allocation() + "\n").repeat(SLOW_LINES)))));
    }

    private Drain drain(int client, DrainSpec spec) {
        return new Drain(cluster, story, clients().get(client), spec);
    }

    private static Set<String> nodes(RunningJob job) {
        return job.running().stream().map(Allocation::nodeName).collect(toSet());
    }

    private String name(int client) {
        return clients().get(client).name();
    }
}
