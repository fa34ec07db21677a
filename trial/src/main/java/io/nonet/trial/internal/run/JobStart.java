package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.facts.TroubledTime;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.observe.ClusterWatch;
import io.nonet.trial.internal.observe.TaskOutput;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Troubles;
import io.nonet.trial.internal.rules.WithoutRound;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

/** Starts the jobs while it watches the host. If they do not start, it finds out why, and whether the host may be to blame. */
final class JobStart implements AutoCloseable {
    /** Most jobs are healthy by now, and need no control. */
    private static final Duration SLOW = Duration.ofSeconds(20);

    private final Cluster cluster;
    private final TrialJobs jobs;
    private final Timeline timeline;
    private final long begin;
    private final Duration untilControl;
    private volatile @Nullable Relay control;

    /**
     * Why the jobs do not start.
     *
     * @param excuse trouble of the host or the cluster that may explain it
     * @param wasOnlySlow whether no task has failed
     */
    record Failure(String problem, Optional<String> excuse, boolean wasOnlySlow) {
        /** Tasks get a smaller share of the processors than the control does, so they starve before that shows it. */
        Failure besideOtherClusters(double loadPerProcessor) {
            return wasOnlySlow && excuse.isEmpty() && loadPerProcessor > 2
                    ? new Failure(problem, Optional.of("the trial's other clusters shared its busy processors"), true)
                    : this;
        }
    }

    private JobStart(Cluster cluster, TrialJobs jobs) {
        this.cluster = cluster;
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
    static Optional<Failure> run(Cluster cluster, TrialJobs jobs, List<ServiceProbe> probes) {
        try (JobStart start = new JobStart(cluster, jobs);
                ClusterWatch watch = new ClusterWatch(cluster, jobs.timers, node -> false, start::work, () -> 0)) {
            return jobs.start(probes).map(problem -> start.explain(problem, watch.troubles()));
        }
    }

    private Optional<Relay.Work> work() {
        Relay relay = control;
        if (relay == null) {
            if (timeline.since(begin).compareTo(untilControl) < 0) {
                return Optional.empty();
            }
            long asked = timeline.nanos();
            try {
                relay = Relay.start(cluster);
            } catch (ConditionTimeoutException | MachineException | EnvironmentUnusableException e) {
                return Optional.of(new Relay.Work(Duration.ZERO, timeline.since(asked), Duration.ZERO));
            }
            control = relay;
        }
        return relay.work();
    }

    private Failure explain(String problem, Optional<Troubles> troubles) {
        Map<Group, TaskEvents> events = new HashMap<>();
        Set<Group> down = new HashSet<>();
        List<String> lines = new ArrayList<>(List.of(problem));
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
                lines.addAll(WithoutRound.causes(seen, TaskOutput.ofFirstEnd(job.running, seen), problem));
            }
        }
        Instant zero = timeline.instant().minusNanos(timeline.nanos());
        return new Failure(
                String.join("\n", lines),
                troubles.filter(some -> new TroubledTime(some, Limits.DEFAULT.requestTimeout(), events, zero, down)
                                .explainsTheOutcome())
                        .map(Troubles::words),
                events.values().stream().allMatch(own -> own.firstFailure().isEmpty()));
    }

    @Override
    public void close() {
        Relay relay = control;
        if (relay != null) {
            relay.close();
        }
    }
}
