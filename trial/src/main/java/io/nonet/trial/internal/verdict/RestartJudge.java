package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.RestartBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Sighting;
import io.nonet.trial.internal.round.Sighting.Crashed;
import io.nonet.trial.internal.round.Sighting.Hung;
import io.nonet.trial.internal.round.Sighting.NoArtifact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges whether Nomad keeps trying to run a group whose task hangs, or fails again and again. What was too long to wait for is computed. */
record RestartJudge(RoundRecord round, JobRecord job, Group group) {
    List<Finding> of(Hung seen) {
        String hung = seen.task() + " hung for " + Phrases.seconds(seen.time());
        if (seen.wasRestarted()) {
            return at(FindingType.RESTARTS.finding(
                    "Nomad ended " + seen.task() + " after it had hung for " + Phrases.seconds(seen.time()) + "."));
        }
        if (seen.computed().isPresent()) {
            Duration time = seen.computed().get();
            String text = "Computed, not waited for: once its grace is over, the check_restart of " + group
                    + " restarts a task that hangs after " + Phrases.time(time);
            boolean isTooLong =
                    round.isSingle(group) && time.compareTo(round.limits().acceptableOutage()) > 0;
            return at(
                    isTooLong
                            ? FindingType.OUTAGE.finding(text + round.limits().tooLong(), time)
                            : FindingType.RESTARTS.finding(text + "."));
        }
        String why;
        if (group.checks().isEmpty()) {
            why = "No service of " + group
                    + " has a check, so a task that hangs stays listed, and nothing restarts it.";
        } else if (!seen.wasNoticed()) {
            why = "The checks of " + group
                    + " passed while its task hung, so callers were still sent there. A check of the type tcp does that, since the kernel takes the connection.";
        } else if (group.checks().stream()
                .allMatch(check -> check.timeToRestart().isEmpty())) {
            why = "A check of " + group
                    + " failed, which only takes the instance off the list. Nomad restarts a task for its check only with a check_restart.";
        } else {
            why = "A check of " + group + " failed, but not one whose check_restart restarts this task.";
        }
        return at(
                FindingType.HANGS.finding(hung + ", and Nomad did not restart it. It hangs until an operator acts"),
                FindingType.UNWATCHED_TASK.finding(why));
    }

    List<Finding> of(Crashed seen) {
        TaskBlock task = group.task(seen.task()).orElseThrow();
        RestartBlock restart = task.restart();
        if (seen.isGone()) {
            return givenUp(
                    "After task " + seen.task() + " had crashed " + Phrases.count(seen.times(), "time")
                            + ", Nomad gave an instance of " + group + " up for good",
                    task);
        }
        boolean wasReplacedAnyway = seen.isUsedUp() && group.replacements().equals(Optional.of(0));
        if (group.isGivenUpFor(task) && !wasReplacedAnyway) {
            return givenUp(
                    "Computed, not waited for: if task " + seen.task() + " fails " + failuresToTheEnd(task)
                            + " times in a row, Nomad gives an instance of " + group + " up for good",
                    task);
        }
        if (restart.pausesForHours()
                && round.limits()
                        .maxOutage()
                        .filter(limit -> limit.compareTo(restart.interval()) >= 0)
                        .isEmpty()) {
            return at(
                    FindingType.GIVEN_UP.finding("Computed, not waited for: if task " + seen.task() + " fails "
                            + (restart.attempts() + 1) + " times, an instance of " + group + " stays down for up to "
                            + Phrases.time(restart.interval())),
                    FindingType.NOT_RESTARTED.finding(
                            "With mode = \"delay\", a task that has used up its attempts waits for the end of its interval. It has not failed, so Nomad does not replace its instance."));
        }
        if (!seen.isUsedUp() && !restart.canBeUsedUp()) {
            return at(FindingType.RESTARTS.finding("Computed, not waited for: task " + seen.task() + " of " + group
                    + " hardly uses up its attempts, since Nomad counts anew after " + Phrases.time(restart.interval())
                    + "."));
        }
        String then = restart.fails()
                ? "Nomad replaces its instance. It waits " + Phrases.time(group.rescheduleDelay())
                        + " for that, and by default longer each time"
                : "it waits for the end of its restart interval of " + Phrases.time(restart.interval());
        String text = (seen.isUsedUp() ? "" : "Computed, not waited for: ") + "once task " + seen.task() + " of "
                + group + " has used up its " + Phrases.count(restart.attempts(), "attempt") + ", " + then;
        Duration pause = restart.fails() ? group.rescheduleDelay() : restart.interval();
        boolean isTooLong = round.isSingle(group)
                && round.limits()
                        .maxOutage()
                        .filter(limit -> pause.compareTo(limit) > 0)
                        .isPresent();
        return at(
                isTooLong
                        ? FindingType.OUTAGE.finding(text + round.limits().tooLong(), pause)
                        : FindingType.RESTARTS.finding(text.replaceFirst("^o", "O") + "."));
    }

    List<Finding> of(NoArtifact seen) {
        List<Finding> findings =
                new ArrayList<>(at(FindingType.NO_ARTIFACT.finding("While the server of an artifact of task "
                        + seen.task() + " is away, no instance of " + group + " can start. "
                        + (round.isSingle(group)
                                ? "If its only one is replaced meanwhile, it is down for as long."
                                : "Those that run go on."))));
        if (!round.isSingle(group)) {
            round.trafficOf(group)
                    .forEach(some -> findings.addAll(some.requests()
                            .within(seen.from(), seen.to())
                            .judge(Kind.CRASH, group.count(), round.limits(), request -> false)));
        }
        group.task(seen.task())
                .filter(group::isGivenUpFor)
                .ifPresent(task -> findings.addAll(givenUp(
                        "Computed, not waited for: if the download of task " + task.name() + " fails "
                                + failuresToTheEnd(task) + " times in a row, Nomad gives an instance of " + group
                                + " up for good",
                        task)));
        return findings;
    }

    /** The changes against what it finds. */
    List<Advice> advice() {
        List<Finding> found = new SightingJudge(round, job).findings();
        List<Advice> advice = new ArrayList<>();
        for (Sighting sighting : job.sightings()) {
            if (sighting instanceof Hung seen
                    && seen.group().equals(group.name())
                    && seen.wasNoticed()
                    && found.stream().anyMatch(FindingType.HANGS::matches)) {
                advice.addAll(RestartAdvice.checkRestart(group));
            } else if (sighting instanceof Crashed seen && seen.group().equals(group.name())) {
                RestartAdvice.keepTrying(group, seen.task()).ifPresent(advice::add);
            } else if (sighting instanceof NoArtifact seen && seen.group().equals(group.name())) {
                RestartAdvice.keepTrying(group, seen.task()).ifPresent(advice::add);
            }
        }
        return advice;
    }

    private long failuresToTheEnd(TaskBlock task) {
        return (task.restart().attempts() + 1L) * (group.replacements().orElse(0) + 1L);
    }

    private List<Finding> givenUp(String text, TaskBlock task) {
        int replacements = group.replacements().orElse(0);
        String rest = group.isSystem()
                ? "Nomad does not reschedule the instances of a system job"
                : "the block reschedule allows "
                        + (replacements == 0 ? "no replacement" : "only " + Phrases.count(replacements, "replacement"));
        return at(
                FindingType.GIVEN_UP.finding(text),
                FindingType.NOT_RESTARTED.finding("Task " + task.name() + " gets "
                        + Phrases.count(task.restart().attempts(), "restart") + " in "
                        + Phrases.time(task.restart().interval())
                        + ". With mode = \"fail\", which is the default, its instance then fails, and " + rest + "."));
    }

    private List<Finding> at(Finding... findings) {
        return Stream.of(findings)
                .map(finding -> Findings.at(group.origin(), finding))
                .toList();
    }
}
