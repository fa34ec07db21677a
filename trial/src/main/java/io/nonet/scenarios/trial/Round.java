package io.nonet.scenarios.trial;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.scenarios.trial.JobCheck.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** One disturbance: makes sure that the jobs work, disturbs them, waits until they are back, and collects what happened. */
final class Round {
    /** A disturbance is repeated until it has hit each group, or each task. A cluster of three clients needs no more. */
    private static final int MOST_REPEATS = 3;

    private final Setup setup;
    private final Disturbance disturbance;
    private final Cluster cluster;
    private final Jobs jobs;
    private final CheckRuns check;
    private final Random random;
    private final Map<Group, DataLoss> losses = new HashMap<>();
    private final Map<Job, Duration> backAfter = new HashMap<>();
    private final Deque<Runnable> toUndo = new ArrayDeque<>();
    private Optional<String> unhealthy = Optional.empty();

    Round(Setup setup, Disturbance disturbance, Random random) {
        this.setup = setup;
        this.disturbance = disturbance;
        this.cluster = setup.cluster();
        this.jobs = setup.jobs();
        this.random = random;
        this.check = new CheckRuns(
                setup.check(),
                phase -> new Moment(cluster, disturbance.label(), phase, setup.addresses()),
                cluster.timeline());
    }

    /** @throws InconclusiveException if requests or the user's check fail before the disturbance */
    void prepare() {
        setup.disturbed().clear();
        Map<Probe, String> failing = setup.awaitRequests("requests succeed", CheckRuns.WARM_UP, now());
        if (!failing.isEmpty()) {
            throw new InconclusiveException(
                    "Requests fail before the disturbance. " + String.join("; ", failing.values()));
        }
        check.before().ifPresent(error -> {
            throw new InconclusiveException("Your check fails before the disturbance: " + error);
        });
    }

    /**
     * Disturbs the jobs, and returns what happened.
     *
     * @throws RuntimeException or an {@link AssertionError} if the cluster or Nonet failed
     */
    Outcome run() {
        Map<Group, List<Disk>> disks = setup.disks().read();
        List<Allocation> before = jobs.running();
        Stage stage = new Stage(setup, check, random, toUndo);
        try (check;
                ClusterWatch clusterWatch = new ClusterWatch(cluster, setup.disturbed()::contains);
                JobWatch watch = new JobWatch(cluster, jobs)) {
            for (int time = 1; time <= MOST_REPEATS; time++) {
                long start = now();
                disturbance.action.accept(stage);
                unhealthy = stage.awaitBack();
                // While an indirect fault lasts, healthy instances may look unhealthy: count from its end.
                measureBackAfter(
                        watch,
                        Math.max(
                                start,
                                disturbance.kind == Kind.INDIRECT || disturbance.kind == Kind.OUTAGE
                                        ? stage.healedAt()
                                        : stage.injectedAt()));
                disks = compareDisks(disks);
                if (unhealthy.isPresent() || stage.hasFailure() || stage.isComplete()) {
                    break;
                }
            }
            List<Finding> ofCheck = endCheck();
            List<Requests> requests = setup.requestsSince(stage.begin);
            return new Outcome(
                    disturbance,
                    before,
                    stage,
                    watch,
                    requests,
                    unhealthyJobs(watch),
                    backAfter,
                    losses,
                    ofCheck,
                    Leftovers.await(cluster, jobs, watch),
                    clusterWatch
                            .trouble()
                            .or(() -> relayFailure(disturbance == Disturbance.POWER_OUTAGE ? List.of() : requests)));
        }
    }

    /** Gives values that the disturbance has changed their old content. Returns whether there were any. Safe to repeat. */
    boolean undo() {
        boolean any = !toUndo.isEmpty();
        while (!toUndo.isEmpty()) {
            toUndo.pop().run();
        }
        return any;
    }

    /** Until a job's full count was healthy and its last request had failed. Of several repeats the longest counts. */
    private void measureBackAfter(JobWatch watch, long since) {
        List<Requests> requests = setup.requestsSince(since);
        for (Job job : jobs.all) {
            long back = requests.stream()
                    .filter(some -> job.groups.stream().anyMatch(some.probe()::reaches))
                    .flatMap(some -> some.lastFailure().stream())
                    .reduce(watch.lastIncomplete(job), Math::max);
            backAfter.merge(
                    job,
                    Duration.ofNanos(Math.max(0, back - since)),
                    (one, other) -> Collections.max(List.of(one, other)));
        }
    }

    /** Returns the disks as they are now. */
    private Map<Group, List<Disk>> compareDisks(Map<Group, List<Disk>> before) {
        Map<Group, List<Disk>> after = setup.disks().read();
        after.forEach((group, disks) -> {
            if (disks.size() == group.count) {
                losses.merge(group, setup.disks().compare(before.getOrDefault(group, List.of()), disks), DataLoss::and);
            }
        });
        return after;
    }

    private List<Finding> endCheck() {
        check.awaitRun();
        check.end();
        boolean outageAccepted =
                setup.limits().maxOutage().isPresent() && jobs.groups().stream().anyMatch(group -> group.count == 1);
        // Connections go to the instances in turn, and only one of them may lack its data.
        int times = losses.entrySet().stream()
                .filter(loss -> !loss.getValue().data().isEmpty())
                .mapToInt(loss -> 2 * loss.getKey().count - 1)
                .max()
                .orElse(1);
        if (disturbance.kind == Kind.OUTAGE) {
            return check.afterOutage(times);
        }
        List<Finding> findings =
                check.after(times, disturbance.kind != Kind.GRACEFUL || outageAccepted, setup.limits());
        return check.lastError()
                .filter(any -> disturbance.makesValuesUp())
                .map(error -> List.of(Findings.note(
                        Findings.NOT_SHOWN,
                        "Your check fails with the value that Nonet made up, which may be right: " + error)))
                .orElse(findings);
    }

    /** What each job that is not back lacks. One that fails again and again may be healthy just now. */
    private Map<Job, String> unhealthyJobs(JobWatch watch) {
        Map<Job, String> found = new HashMap<>();
        unhealthy.ifPresent(words -> {
            jobs.all.forEach(job -> job.shortcomings().ifPresent(own -> found.put(job, own)));
            if (found.isEmpty()) {
                Job last = Collections.max(jobs.all, Comparator.comparingLong(watch::lastIncomplete));
                found.put(last, "it does not stay healthy: " + words);
            }
        });
        return found;
    }

    private static Optional<String> relayFailure(List<Requests> requests) {
        return requests.stream()
                .flatMap(some -> some.failed().stream())
                .flatMap(request -> request.error().stream())
                .filter(Relay.FailedException.WORDS::equals)
                .findFirst();
    }

    private long now() {
        return cluster.timeline().nanos();
    }
}
