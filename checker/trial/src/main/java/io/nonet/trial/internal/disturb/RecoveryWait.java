package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Allocation;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.StillLacking;
import io.nonet.trial.internal.round.JobObservation.Unmoved;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Waits for the jobs to recover from a disturbance, such as a drain or a power cut, and records where they do not. */
public final class RecoveryWait {
    /** The time allowed for templates to be rendered again and programs to reload, after all instances are healthy. */
    private static final Duration TO_SUCCEED_AGAIN = Duration.ofSeconds(30);

    private final Setup setup;
    private final TrialJobs jobs;
    private final Limits limits;
    private final Waits waits;
    private final RoundNotes notes;
    private final long begin;

    /** @param begin of the disturbance, on the timeline */
    RecoveryWait(Setup setup, RoundNotes notes, long begin) {
        this.setup = setup;
        this.jobs = setup.jobs();
        this.limits = setup.limits();
        this.waits = new Waits(setup.cluster().timeline());
        this.notes = notes;
        this.begin = begin;
    }

    /** Waits until the jobs are healthy and requests succeed. Returns why the jobs are not healthy; empty if they are. */
    Optional<String> awaitBack() {
        long now = setup.cluster().timeline().nanos();
        return awaitBack(() -> now);
    }

    /** Waits for the recovery of jobs that were watched, so that the time since anything last happened to them counts as healthy. */
    public Optional<String> awaitBack(LongSupplier lastChange) {
        Optional<String> unhealthy = jobs.awaitHealthy(
                "the jobs are healthy again and stay so",
                notes.isHopeless() ? Duration.ZERO : limits.extend(Waits.RECOVERY),
                setup.clients().probes(),
                lastChange);
        awaitRequests("requests succeed again", unhealthy.isEmpty());
        return unhealthy;
    }

    /**
     * Watches each task that has restarted several times for longer than it has run, and notes if it restarts again.
     *
     * @param events those of a group since the disturbance began
     */
    public void watchForLoops(Function<Group, TaskEvents> events) {
        for (Group group : jobs.groups()) {
            for (String task : group.lastingTasks()) {
                List<Duration> runs = events.apply(group).interruptedRuns(task);
                if (runs.size() > group.count() && !mayRestartLate(group)) {
                    Duration time =
                            Collections.min(List.of(Collections.max(runs).multipliedBy(2), TO_SUCCEED_AGAIN));
                    Optional<String> calm = waits.until(
                            "task " + task + " restarts again, if it is in a loop",
                            time,
                            Waits.that(() ->
                                    events.apply(group).interruptedRuns(task).size() > runs.size()));
                    if (calm.isEmpty()) {
                        notes.saw(jobs.of(group), new JobObservation.Looping(group.name(), task));
                    }
                }
            }
        }
    }

    /**
     * Waits until the instances of a client are healthy on others, as far as Nomad finds room for them.
     *
     * @param excused the groups of a job that Nomad does not move
     */
    void awaitElsewhere(AbsentClients away, Function<TrialJob, Map<Group, String>> excused) {
        // A system job runs once on each client.
        List<TrialJob> moving =
                jobs.all.stream().filter(job -> !job.model.isEverywhere()).toList();
        Predicate<Allocation> elsewhere = allocation -> !away.has(allocation.nodeName());
        Function<TrialJob, Optional<String>> missing = job -> job.shortcomings(elsewhere, excused.apply(job));
        Duration limit = jobs.groups().stream()
                .map(group -> group.stopsAfterDisconnect().plusSeconds(group.count()))
                .reduce(limits.extend(Waits.RECOVERY).plus(jobs.workTime()), Duration::plus);
        boolean late = waits.until(
                        "the jobs run without " + away.name(),
                        limit,
                        () -> moving.stream()
                                .flatMap(job -> missing.apply(job).stream())
                                .findFirst()
                                // Others may need that group, and so cannot get healthy before the client is back.
                                .filter(any -> moving.stream()
                                        .noneMatch(job -> isAnyDown(job, excused.apply(job), elsewhere))))
                .isPresent();
        for (TrialJob job : moving) {
            Map<Group, String> unplaced = job.unplaced();
            for (Group group : excused.apply(job).keySet()) {
                long placed = placed(job, group, elsewhere);
                if (placed < group.count()) {
                    notes.saw(
                            job,
                            new Unmoved(group.name(), placed, away.name(), Optional.ofNullable(unplaced.get(group))));
                }
            }
            if (late) {
                missing.apply(job)
                        .ifPresent(lack -> notes.waitedInVain(job, new StillLacking(away.name(), limit, lack)));
                if (job.keepsFailing()) {
                    notes.givesUp();
                }
            }
        }
    }

    /**
     * Waits until requests succeed while a client is still away: its return may hide that they would not. Does nothing if a group cannot
     * run without it.
     */
    void awaitRequestsWithout(AbsentClients away) {
        Predicate<Allocation> elsewhere = allocation -> !away.has(allocation.nodeName());
        if (!notes.hasWaitedInVain()
                && jobs.all.stream().noneMatch(job -> isAnyDown(job, job.notReplaced(), elsewhere))) {
            awaitRequests("requests succeed without " + away.name(), true);
        }
    }

    /**
     * Waits until requests succeed again, and remembers those that do not.
     *
     * @param hopeful whether that is worth a wait
     */
    private void awaitRequests(String what, boolean hopeful) {
        Duration limit = hopeful && notes.failing().isEmpty() ? limits.extend(TO_SUCCEED_AGAIN) : Duration.ZERO;
        setup.awaitRequests(what, limit, begin).forEach(notes::stillFails);
    }

    /** With a long splay, a restart after the calm may still be the disturbance's. */
    private static boolean mayRestartLate(Group group) {
        return group.block().templates().stream()
                .anyMatch(one -> one.longestDelay().compareTo(Requests.LATELY) > 0);
    }

    private static boolean isAnyDown(TrialJob job, Map<Group, String> groups, Predicate<Allocation> elsewhere) {
        return groups.keySet().stream().anyMatch(group -> placed(job, group, elsewhere) == 0);
    }

    private static long placed(TrialJob job, Group group, Predicate<Allocation> where) {
        return job.running.allocations().stream()
                .filter(one -> group.has(one) && TrialJob.isPlaced(one) && where.test(one))
                .count();
    }
}
