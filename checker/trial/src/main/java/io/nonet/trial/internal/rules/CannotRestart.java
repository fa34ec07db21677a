package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CANNOT_RESTART;
import static io.nonet.trial.internal.round.DisturbanceEffect.KILLS_TASK;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a killed task failed until Nomad gave
 * it up. A replacement heals that only after all tasks of the instance have lost their files.
 */
final class CannotRestart implements Rule<GroupFacts> {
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
            } else if (kill != null && one.isOf(kill.allocation()) && one.task().equals(kill.task())) {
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
