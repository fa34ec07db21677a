package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.HANGS;
import static io.nonet.trial.internal.finding.FindingType.RESTARTS;
import static io.nonet.trial.internal.finding.FindingType.UNWATCHED_TASK;

import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Hung;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It checks that this holds: Nomad must restart a task that
 * hangs. What was too long to wait for is computed.
 */
final class Hang implements Rule<ObservationFacts> {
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
            if (facts.round().isSingle(group) && facts.round().acceptedLimits().isTooLong(time)) {
                report.add(group.origin(), Outage.of(text, time, facts.job().limits));
            } else {
                report.add(RESTARTS, group.origin(), text + ".");
            }
        } else {
            String text = seen.task() + " " + hung + ", and Nomad did not restart it. It hangs until an operator acts";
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
                                && check.timeToCritical().plus(check.cycle()).compareTo(seen.time()) > 0);
    }

    private static boolean isUnwatched(Group group) {
        return group.checks().stream().allMatch(check -> check.timeToRestart().isEmpty());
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
