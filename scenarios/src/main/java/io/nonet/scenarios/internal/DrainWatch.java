package io.nonet.scenarios.internal;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.discovery.ConsulDiscovery;
import io.nonet.jobs.internal.steps.LongRequests;
import io.nonet.jobs.internal.steps.LongRequests.Ended;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/** Watches clients while they are drained, and checks what that does to a service and its callers. */
public final class DrainWatch implements ClusterStory {
    /** Instances of the service: two for each of three clients, so that moving one at a time differs from moving all at once. */
    public static final int COUNT = 6;
    /**
     * Lines of a slow answer, which takes nine seconds by the job file. Nomad stops its task after {@code shutdown_delay}, 2 s, or later.
     * It has {@code kill_timeout}, 10 s, from then on.
     */
    private static final int SLOW_LINES = 18;
    /** Passes before the first of two moves that take 10 s is done. */
    public static final Duration SHORT_DEADLINE = Duration.ofSeconds(5);
    /** {@code BatchUpdateInterval} in {@code nomad/drainer/drainer.go} of Nomad 1.4.3; earlier than such a move is done. */
    private static final Bound STOPPED_AT_DEADLINE = new Bound(
            SHORT_DEADLINE.toSeconds() + 1 + 5, "s", "deadline 5 s + BatchUpdateInterval 1 s + 5 s for a busy machine");

    private final RunningCluster cluster;
    private final Story story;
    private final List<Drain> drains;
    private final List<Allocation> leaving;

    /** Notes what runs on these clients before they are drained in this way. */
    public DrainWatch(RunningCluster cluster, Story story, DrainSpec how, List<NodeSpec> clients) {
        this.cluster = cluster;
        this.story = story;
        this.drains = clients.stream()
                .map(client -> new Drain(cluster, story, client, how))
                .toList();
        this.leaving = running();
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public Story story() {
        return story;
    }

    /** The ids of the allocations that the drain has to stop. */
    public Set<String> leaving() {
        return leaving.stream().map(Allocation::id).collect(toSet());
    }

    /** Runs a drain, and measures how much too early Nomad reports it as complete. */
    public void during(Runnable drain) {
        during(drain, () -> drains.forEach(Drain::awaitComplete));
    }

    /**
     * Works like the overload above, but with checks that begin once Nomad knows the drain. They run beside it, since an operator returns
     * only at its end.
     */
    private void during(Runnable drain, Runnable meanwhile) {
        Parallel.run(List.of(drain, () -> {
            // Until then Nomad may report an earlier drain as complete.
            await("the start of the drain", SOON)
                    .until(() -> drains.stream()
                            .noneMatch(each -> registered(each.node()).isEligible()));
            meanwhile.run();
        }));
    }

    /** Runs a drain under traffic, and checks what must hold for each drain of a service that is made for it. */
    public void checkMovesOneByOne(WorkloadSteps workload, RunningJob web, Runnable drain) {
        for (Drain each : drains) {
            premise(
                    "instances of the service run on " + each.node().name(),
                    () -> assertThat(workload.servicesOn(each.node())).hasSize(2));
        }
        try (var instances = ConsulDiscovery.followAtAgents(cluster, "web", new LateServiceChecks());
                var traffic = workload.askFor("web");
                var slowRequests = startSlowRequests(instances.listed().stream()
                        .filter(instance -> drained().contains(instance.node().name()))
                        .toList())) {
            List<Allocation> stopped = drains.stream()
                    .flatMap(each -> web.runningOn(each.node()).stream())
                    .toList();
            long start = now();
            during(drain, () -> awaitEmpty(workload));
            checkFinished(slowRequests);
            check(
                    "every drained task shut down gracefully (exit code 0, not killed)",
                    () -> Task.requireGracefulShutdown(cluster.nomad(), stopped));
            workload.awaitHealthy(web, COUNT);
            workload.noMoreThanOneMissed(instances, COUNT, start);
            workload.enoughAnswers("at the end", traffic, now());
            workload.noneFailed(traffic);
        }
    }

    /** Runs a drain under traffic, and checks that it stops all instances at once, and that the service recovers. */
    public void checkStopsAtOnce(WorkloadSteps workload, RunningJob web, Runnable drain) {
        checkForcedMove(
                workload,
                web,
                drain,
                start -> check(
                        "Nomad stops all allocations on the client at once",
                        await("all allocations told to stop", SOON),
                        () -> assertThat(running())
                                .extracting(Allocation::desiredStatus)
                                .hasSameSizeAs(leaving)
                                .containsOnly("stop")));
    }

    /** Runs a drain under traffic, and checks that it stops the instances at {@link #SHORT_DEADLINE}, and no earlier. */
    public void checkStopsAtDeadline(WorkloadSteps workload, RunningJob web, Runnable drain) {
        checkForcedMove(workload, web, drain, start -> {
            step(
                    "wait until Nomad tells all allocations to stop",
                    await("all allocations told to stop", STOPPED_AT_DEADLINE.twice()),
                    () -> assertThat(leavingNow())
                            .extracting(Allocation::desiredStatus)
                            .containsOnly("stop"));
            Duration told = since(start);
            check(
                    "Nomad did not stop all of them before the deadline",
                    () -> assertThat(told).isGreaterThanOrEqualTo(SHORT_DEADLINE));
            measure("time-until-told-to-stop", told, STOPPED_AT_DEADLINE);
        });
    }

    /** @param checkStop gets the start of the drain, on the timeline */
    private void checkForcedMove(WorkloadSteps workload, RunningJob web, Runnable drain, LongConsumer checkStop) {
        premise(
                "more than one allocation runs on the client",
                () -> assertThat(leaving).hasSizeGreaterThan(1));
        try (var traffic = workload.askFor("web")) {
            long start = now();
            during(drain, () -> {
                checkStop.accept(start);
                awaitEmpty(workload);
            });
            workload.awaitHealthy(web, COUNT);
            workload.enoughAnswers("after the drain", traffic, now());
            workload.someMayHaveFailed("instances stop before their replacements are healthy", traffic);
            check(
                    "no instance runs on the drained client",
                    () -> assertThat(web.running())
                            .extracting(Allocation::nodeName)
                            .doesNotContainAnyElementsOf(drained()));
        }
    }

    /** Goes by the order in which Nomad's servers last changed the allocations' desired status. */
    public void checkSystemJobStoppedLast(RunningJob system) {
        check(
                "the system job was stopped last",
                () -> assertThat(leavingNow().stream()
                                .max(Comparator.comparingLong(Allocation::allocModifyIndex))
                                .map(Allocation::jobId))
                        .hasValue(system.id()));
    }

    public void checkNoTaskRuns() {
        drains.forEach(Drain::checkNoTaskRuns);
    }

    /** Makes the clients eligible for new work. */
    public void end() {
        drains.forEach(Drain::end);
        // The cluster still lists them as drained.
        cluster.endDrains();
    }

    private void awaitEmpty(WorkloadSteps workload) {
        for (Drain drain : drains) {
            drain.awaitComplete();
            drain.checkNoTaskRuns();
            check(
                    "Consul lists no service on the drained client",
                    () -> assertThat(workload.servicesOn(drain.node()))
                            .as("services on %s in Consul", drain.node().name())
                            .isEmpty());
        }
    }

    /** Sends each instance a slow request. Its task must finish the answer although Nomad stops it meanwhile. */
    private LongRequests startSlowRequests(List<ServiceInstance> instances) {
        return step(
                "start " + instances.size() + " slow requests",
                () -> LongRequests.begin(cluster, cluster.machines(), instances, "/slow"));
    }

    /** Checks that all slow requests got full answers, also those whose task was told to stop meanwhile. */
    private void checkFinished(LongRequests requests) {
        List<Ended> ended = step("wait until the slow requests have ended", requests::await);
        premise(
                "Nomad stopped a task while it was answering",
                () -> assertThat(ended)
                        .anyMatch(one -> Task.of(cluster.nomad(), one.allocation()).stream()
                                .flatMap(task -> task.stopRequestedAt().stream())
                                .anyMatch(told -> told.isBefore(one.at()))));
        check(
                "every slow request got its full answer",
                TimingError.unless(() -> assertThat(ended)
                        .allSatisfy(one -> assertThat(one.answer().body())
                                .as(one.answer().toString())
                                .isEqualTo(("all of " + one.allocation() + "\n").repeat(SLOW_LINES)))));
    }

    private List<String> drained() {
        return drains.stream().map(drain -> drain.node().name()).toList();
    }

    private List<Allocation> running() {
        return drains.stream().flatMap(drain -> drain.running().stream()).toList();
    }

    private List<Allocation> leavingNow() {
        return leaving.stream()
                .map(allocation ->
                        cluster.nomad().allocations().read(allocation.id()).orElseThrow())
                .toList();
    }
}
