package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.facts.TroubledTime;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.TrialJobs.NotStarted;
import io.nonet.trial.internal.observe.ClusterWatch;
import io.nonet.trial.internal.observe.StartingGroups.Stuck;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Troubles;
import io.nonet.trial.internal.start.StartFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Starts the jobs of a trial while it watches the load of the host. If they do not start, it finds out why, and whether the host may be to blame. */
final class JobStart implements AutoCloseable {
    /** Most jobs are healthy by now, and need no control. */
    private static final Duration SLOW = Duration.ofSeconds(20);

    private final Cluster cluster;
    private final Machines machines;
    private final TrialJobs jobs;
    private final TrialCluster place;
    private final Starts starts;
    private final StartInquiry inquiry;
    private final Timeline timeline;
    private final long begin;
    private final Duration untilControl;
    private volatile @Nullable Relay control;

    /**
     * Why the jobs do not start.
     *
     * @param job the id of the one that the problem is about
     * @param excuse trouble of the host or the cluster that may explain it
     * @param wasOnlySlow whether no task has failed, and none idles
     * @param problems without secrets
     */
    record Failure(String job, String problem, Optional<String> excuse, boolean wasOnlySlow, List<Problem> problems) {
        /** Tasks get a smaller share of the processors than the control does, so they starve before that shows it. */
        Failure besideOtherClusters(double loadPerProcessor) {
            return wasOnlySlow && excuse.isEmpty() && loadPerProcessor > 2
                    ? new Failure(
                            job,
                            problem,
                            Optional.of("the trial's other clusters shared its busy processors"),
                            true,
                            problems)
                    : this;
        }
    }

    private JobStart(Cluster cluster, Machines machines, TrialJobs jobs, TrialCluster place, Starts starts) {
        this.place = place;
        this.starts = starts;
        this.inquiry = new StartInquiry(cluster, machines, jobs, place, starts);
        this.cluster = cluster;
        this.machines = machines;
        this.jobs = jobs;
        this.timeline = cluster.timeline();
        this.begin = timeline.nanos();
        // A busy host may be why a job misses a short deadline.
        this.untilControl = jobs.all.stream()
                .map(job -> job.startLimit.dividedBy(2))
                .filter(half -> !half.isZero())
                .reduce(SLOW, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** Empty once all jobs are healthy. */
    static Optional<Failure> run(
            Cluster cluster,
            Machines machines,
            AgentSystems systems,
            TrialJobs jobs,
            List<ServiceProbe> probes,
            TrialCluster place,
            Starts starts) {
        try (JobStart start = new JobStart(cluster, machines, jobs, place, starts);
                ClusterWatch watch = new ClusterWatch(
                        cluster, machines, systems, jobs.timers, node -> false, start::work, () -> 0)) {
            Optional<Failure> failure = start.await(probes, watch);
            if (failure.isEmpty()) {
                starts.succeeded();
                place.found(List.of());
            }
            return failure;
        }
    }

    private Optional<Failure> await(List<ServiceProbe> probes, ClusterWatch watch) {
        try {
            return jobs.start(probes, inquiry).map(failed -> explain(failed, watch.troubles()));
        } catch (StartInquiry.Hopeless e) {
            starts.failedForGood(place);
            List<Stuck> stuck = inquiry.hopeless();
            TrialJob job = stuck.get(0).job();
            String why = stuck.get(0).facts().cause().withItsFix()
                    + stuck.get(0).facts().start().inNomadsWords();
            return Optional.of(
                    new Failure(job.id(), reason(job, why), Optional.empty(), false, inquiry.problems(stuck)));
        }
    }

    static String reason(TrialJob job, String why) {
        return "Job " + job.id() + " " + StartInquiry.problemsOf(job).failure() + ": " + why;
    }

    private Optional<Relay.Work> work() {
        Relay relay = control;
        if (relay == null) {
            if (timeline.since(begin).compareTo(untilControl) < 0) {
                return Optional.empty();
            }
            long asked = timeline.nanos();
            try {
                relay = Relay.start(cluster, machines);
            } catch (ConditionTimeoutException | MachineException | EnvironmentUnusableException e) {
                return Optional.of(new Relay.Work(Duration.ZERO, timeline.since(asked), Duration.ZERO));
            }
            control = relay;
        }
        return relay.work();
    }

    private Failure explain(NotStarted failed, Optional<Troubles> troubles) {
        List<Stuck> stuck = inquiry.lastLook(failed.job());
        if (stuck.isEmpty()) {
            Origin origin = failed.job().model.groups().get(0).origin();
            Problem problem = StartInquiry.problemsOf(failed.job()).unexplained(failed.reason(), origin);
            return excusable(
                    failed.job(),
                    reason(failed.job(), failed.reason()),
                    troubles,
                    true,
                    inquiry.withoutSecrets(List.of(problem)));
        }
        StartFacts worst = stuck.get(0).facts();
        String reason = reason(stuck.get(0).job(), worst.cause().withItsFix() + "\n" + failed.reason());
        if (worst.blamesTheJob() || (!worst.mayBeSlowness() && starts.failsTwice(worst))) {
            starts.failedForGood(place);
            return new Failure(stuck.get(0).job().id(), reason, Optional.empty(), false, inquiry.problems(stuck));
        }
        return excusable(stuck.get(0).job(), reason, troubles, worst.mayBeSlowness(), inquiry.problems(stuck));
    }

    private Failure excusable(
            TrialJob failed,
            String reason,
            Optional<Troubles> troubles,
            boolean mayBeSlowness,
            List<Problem> problems) {
        Map<Group, TaskEvents> events = new HashMap<>();
        Set<Group> down = new HashSet<>();
        for (TrialJob job : jobs.all) {
            List<AllocationHealth> health = job.running.health();
            for (Group group : job.groups) {
                List<AllocationHealth> own = health.stream()
                        .filter(one -> group.has(one.allocation()))
                        .toList();
                TaskEvents seen = TaskEvents.since(
                        group,
                        List.of(),
                        own.stream().map(AllocationHealth::allocation).toList());
                events.put(group, seen);
                if (!own.isEmpty() && own.stream().noneMatch(AllocationHealth::isHealthy)) {
                    down.add(group);
                }
            }
        }
        Instant zero = timeline.instant().minusNanos(timeline.nanos());
        return new Failure(
                failed.id(),
                reason,
                troubles.filter(some -> new TroubledTime(some, Limits.DEFAULT.requestTimeout(), events, zero, down)
                                .explainsTheOutcome())
                        .map(Troubles::words),
                mayBeSlowness
                        && events.values().stream()
                                .allMatch(own -> own.firstFailure().isEmpty()),
                problems);
    }

    @Override
    public void close() {
        Relay relay = control;
        if (relay != null) {
            relay.close();
        }
    }
}
