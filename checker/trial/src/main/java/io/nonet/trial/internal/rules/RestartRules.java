package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CANNOT_RESTART;
import static io.nonet.trial.internal.finding.FindingType.HANGS;
import static io.nonet.trial.internal.finding.FindingType.NOT_PREPARED_AGAIN;
import static io.nonet.trial.internal.finding.FindingType.RESTARTS;
import static io.nonet.trial.internal.finding.FindingType.RESTART_LOOP;
import static io.nonet.trial.internal.finding.FindingType.UNWATCHED_TASK;
import static io.nonet.trial.internal.round.DisturbanceEffect.ENDS_TASKS;
import static io.nonet.trial.internal.round.DisturbanceEffect.KILLS_TASK;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.RestartBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.Crashed;
import io.nonet.trial.internal.round.JobObservation.Hung;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Optional;

/** The rules about how Nomad restarts a task that crashes or hangs. */
final class RestartRules {
    private RestartRules() {}

    /** Nomad must restart a task that hangs. What was too long to wait for is computed. */
    static final class Hang implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (!(facts.observation() instanceof Hung seen)) {
                return;
            }
            Group group = facts.group(seen.group());
            String hung = "hung for " + Phrases.seconds(seen.time());
            if (seen.wasRestarted()) {
                report.add(RESTARTS, group.origin(), "Nomad ended " + seen.task() + " after it had " + hung + ".");
            } else if (seen.computed().isPresent()) {
                Duration time = seen.computed().get();
                String text = "Computed from the file: once its grace is over, the check_restart of " + group
                        + " restarts a task that hangs after " + Phrases.time(time);
                if (facts.round().isSingle(group)
                        && facts.round().acceptedLimits().isTooLong(time)) {
                    report.add(group.origin(), RequestRules.Outage.of(text, time, facts.job().limits));
                } else {
                    report.add(RESTARTS, group.origin(), text + ".");
                }
            } else {
                String text =
                        seen.task() + " " + hung + ", and Nomad did not restart it. It hangs until an operator acts";
                report.add(HANGS, group.origin(), text);
                report.add(
                        isUnwatched(group) ? UNWATCHED_TASK : FindingType.BLIND_CHECK_RESTART,
                        group.origin(),
                        why(group, seen));
                if (facts.round().isSingle(group)
                        && isUnwatched(group)
                        && !facts.job().limits.recovery()) {
                    report.add(
                            FindingType.SINGLE_DOWNTIME,
                            group.origin(),
                            "With --recovery such a hang is only tried on request.");
                }
                if (seen.wasNoticed() || endedBeforeItsChecks(group, seen)) {
                    RestartAdvice.checkRestart(group).forEach(report::advise);
                }
            }
        }

        private static boolean endedBeforeItsChecks(Group group, Hung seen) {
            return isUnwatched(group)
                    && group.checks().stream()
                            .anyMatch(check -> !check.type().equals("tcp")
                                    && check.timeToCritical()
                                                    .plus(check.cycle())
                                                    .compareTo(seen.time())
                                            > 0);
        }

        private static boolean isUnwatched(Group group) {
            return group.checks().stream()
                    .allMatch(check -> check.timeToRestart().isEmpty());
        }

        private static String why(Group group, Hung seen) {
            if (group.checks().isEmpty()) {
                return "No service of " + group
                        + " has a check, so a task that hangs stays listed, and nothing restarts it.";
            } else if (isUnwatched(group)
                    && group.checks().stream()
                            .anyMatch(check -> check.restartLimit().isPresent())) {
                return "The check_restart of " + group + " is off, since its limit is 0 or not set.";
            } else if (!seen.wasNoticed() && endedBeforeItsChecks(group, seen)) {
                return "No check of " + group + " has a check_restart, and only that restarts a task that hangs.";
            } else if (!seen.wasNoticed()) {
                return "The checks of " + group
                        + " passed while its task hung, so callers were still sent there. A check of the type tcp does that, since the kernel still accepts connections.";
            } else if (isUnwatched(group)) {
                return "A check of " + group
                        + " failed, which only marks the instance as unhealthy. Nomad restarts a task for its check only with a check_restart.";
            } else {
                return "A check of " + group + " failed, but not one whose check_restart restarts this task.";
            }
        }
    }

    /** A task that keeps restarting has not recovered between two restarts. */
    static final class RestartLoop implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof JobObservation.Looping seen) {
                Group group = facts.group(seen.group());
                String text =
                        "Task " + seen.task() + " of " + group + " keeps restarting, although the disturbance is over";
                report.add(RESTART_LOOP, group.origin(), text);
            }
        }
    }

    /** Nomad stops trying to run a task that keeps failing, for good or for hours. {@link LimitedRestarts} has the advice. */
    static final class NomadGivesUp implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof JobObservation.NoArtifact seen) {
                Group group = facts.group(seen.group());
                group.task(seen.task())
                        .filter(group::isGivenUpFor)
                        .ifPresent(
                                task -> forGood(ifItFails("the download of task", group, task), group, task, report));
            } else if (facts.observation() instanceof JobObservation.Crashed seen) {
                Group group = facts.group(seen.group());
                TaskBlock task = group.task(seen.task()).orElseThrow();
                Limits limits = facts.job().limits;
                boolean wasReplacedAnyway =
                        seen.isUsedUp() && group.replacements().equals(Optional.of(0));
                boolean mayPause = limits.maxOutage().isPresent()
                        && !limits.isTooLong(task.restart().interval());
                if (seen.isGone()) {
                    String crashes =
                            "After task " + task.name() + " had crashed " + MessageText.count(seen.times(), "time");
                    forGood(crashes + ", Nomad gave", group, task, report);
                } else if (group.isGivenUpFor(task) && !wasReplacedAnyway) {
                    forGood(ifItFails("task", group, task), group, task, report);
                } else if (task.restart().pausesForHours() && !mayPause) {
                    forHours(group, task, report);
                }
            }
        }

        private static String ifItFails(String what, Group group, TaskBlock task) {
            long times =
                    (task.restart().attempts() + 1L) * (group.replacements().orElse(0) + 1L);
            return "Computed from the file: if " + what + " " + task.name() + " fails " + times
                    + " times in a row, Nomad gives";
        }

        private static void forGood(String when, Group group, TaskBlock task, Report report) {
            int replacements = group.replacements().orElse(0);
            String rest = group.isSystem()
                    ? "Nomad does not reschedule the instances of a system job"
                    : "the block reschedule allows "
                            + (replacements == 0
                                    ? "no replacement"
                                    : "only " + MessageText.count(replacements, "replacement"));
            String cause = "Task " + task.name() + " gets "
                    + MessageText.count(task.restart().attempts(), "restart") + " in "
                    + Phrases.time(task.restart().interval())
                    + ". With mode = \"fail\", which is the default, its instance then fails, and " + rest + ".";
            add(when + " an instance of " + group + " up for good", cause, group, report);
        }

        private static void forHours(Group group, TaskBlock task, Report report) {
            String text = "Computed from the file: if task " + task.name() + " fails "
                    + (task.restart().attempts() + 1) + " times, an instance of " + group + " stays down for up to "
                    + Phrases.time(task.restart().interval());
            String cause =
                    "With mode = \"delay\", a task that has used up its attempts waits for the end of its interval."
                            + " It has not failed, so Nomad does not replace its instance.";
            add(text, cause, group, report);
        }

        private static void add(String text, String cause, Group group, Report report) {
            report.add(FindingType.GIVEN_UP, group.origin(), text);
            report.add(FindingType.NOT_RESTARTED, group.origin(), cause);
            report.supersedes(RestartPolicy.class);
        }
    }

    /** Tells how Nomad keeps trying to run a task that crashes again and again. For a single instance, the pause may be too long. */
    static final class RestartPolicy implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (!(facts.observation() instanceof Crashed seen)) {
                return;
            }
            Group group = facts.group(seen.group());
            RestartBlock restart = group.task(seen.task()).orElseThrow().restart();
            if (!seen.isUsedUp() && !restart.canBeUsedUp()) {
                String text = "Computed from the file: task " + seen.task() + " of " + group
                        + " hardly uses up its attempts, since Nomad counts anew after "
                        + Phrases.time(restart.interval());
                report.add(RESTARTS, group.origin(), text + ".");
                return;
            }
            String then = restart.fails()
                    ? "Nomad replaces its instance. It waits " + Phrases.time(group.rescheduleDelay())
                            + " for that, and by default longer each time"
                    : "it waits for the end of its restart interval of " + Phrases.time(restart.interval());
            String text = (seen.isUsedUp() ? "" : "Computed from the file: ") + "once task " + seen.task() + " of "
                    + group + " has used up its " + MessageText.count(restart.attempts(), "attempt") + ", " + then;
            Duration pause = restart.fails() ? group.rescheduleDelay() : restart.interval();
            if (facts.round().isSingle(group) && facts.job().limits.exceedsMaxOutage(pause)) {
                report.add(group.origin(), RequestRules.Outage.of(text, pause, facts.job().limits));
            } else {
                report.add(RESTARTS, group.origin(), Phrases.sentence(text));
            }
        }
    }

    /** A killed task failed until Nomad gave it up. A replacement heals that only after all tasks of the instance have lost their files. */
    static final class CannotRestart implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.impact.has(KILLS_TASK) || facts.job.unhealthy().isPresent() || facts.lackedAService()) {
                return;
            }
            TaskEvent kill = null;
            boolean hasEndedAgain = false;
            for (TaskEvent one : facts.events.all()) {
                if (one.is(EventType.SIGKILL)) {
                    // What follows the kill of the group's next task may be due to that.
                    kill = one;
                    hasEndedAgain = false;
                } else if (kill != null
                        && one.isOf(kill.allocation())
                        && one.task().equals(kill.task())) {
                    if (hasEndedAgain && one.is(EventType.NOT_RESTARTING)) {
                        String text = "After SIGKILL, " + one.subject()
                                + " did not start again, so Nomad had to replace the whole instance."
                                + " A stale lock or PID file is the usual reason.";
                        report.add(CANNOT_RESTART, text);
                        return;
                    }
                    hasEndedAgain |= one.is(EventType.CANNOT_START) || one.isOwnExit();
                }
            }
        }
    }

    /** A task started again in its old allocation and did not work there, without what had prepared its first start. */
    static final class NotPreparedAgain implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            boolean isReboot = facts.impact.has(ENDS_TASKS);
            for (Allocation old : facts.seen.before()) {
                TaskEvents own = new TaskEvents(
                        facts.group,
                        facts.events.all().stream().filter(one -> one.isOf(old)).toList());
                Optional<TaskEvent> start = own.of(EventType.STARTED)
                        .filter(own::isLasting)
                        .findFirst()
                        .filter(one -> hasFailedSince(one, own, facts));
                for (TaskBlock task : facts.group.block().tasks()) {
                    Optional<String> step = leftOut(task, own, isReboot);
                    if (start.isPresent() && step.isPresent()) {
                        String text =
                                "Nomad started " + start.get().subject() + " again in the same allocation, and did not "
                                        + step.get() + " task " + task.name() + " again.";
                        String reboot = " A reboot empties the folder secrets, and undoes all that is not on the disk.";
                        report.add(NOT_PREPARED_AGAIN, task.origin(), text + (isReboot ? reboot : ""));
                        return;
                    }
                }
            }
        }

        private static boolean hasFailedSince(TaskEvent start, TaskEvents own, GroupFacts facts) {
            boolean isBroken =
                    facts.round.checkFailed() || facts.job.unhealthy().isPresent() || !facts.answersAgain();
            return (isBroken && facts.seen.stillRuns(start.allocation()))
                    || own.all().stream()
                            .dropWhile(one -> !one.equals(start))
                            .anyMatch(one -> one.isOwnExit() && own.isLasting(one));
        }

        private static Optional<String> leftOut(TaskBlock task, TaskEvents own, boolean isReboot) {
            if (task.preparesOnce()
                    && own.of(EventType.STARTED).map(TaskEvent::task).noneMatch(task.name()::equals)) {
                return Optional.of("run the " + task.hook());
            }
            boolean lacksArtifact = isReboot && task.downloadsSecrets() && !own.have(EventType.DOWNLOADING_ARTIFACTS);
            return lacksArtifact ? Optional.of("download the artifact of") : Optional.empty();
        }
    }

    /** Where Nonet has kept a task from working, only its restarts and replacements matter. */
    static final class LimitedRestarts implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.impact.has(DisturbanceEffect.FREEZES_TASK)
                    && !facts.impact.has(DisturbanceEffect.USES_UP_ATTEMPTS)
                    && !facts.job.lackedAnArtifact()) {
                return;
            }
            report.supersedesAdviceOf(Rule.OfSettings.class);
            String name = facts.group.name();
            for (JobObservation observation : facts.job.observations()) {
                if (observation instanceof JobObservation.Crashed seen && name.equals(seen.group())) {
                    RestartAdvice.keepTrying(facts.group, seen.task()).ifPresent(report::advise);
                } else if (observation instanceof JobObservation.NoArtifact seen && name.equals(seen.group())) {
                    RestartAdvice.keepTrying(facts.group, seen.task()).ifPresent(report::advise);
                }
            }
        }
    }
}
