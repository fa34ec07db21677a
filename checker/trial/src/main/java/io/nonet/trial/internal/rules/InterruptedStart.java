package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CHECK_RESTART;
import static io.nonet.trial.internal.round.DisturbanceEffect.KILLS_TASK;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: in an older allocation, a
 * {@code check_restart} would have interrupted the start of a single instance, and kept it down too long.
 */
final class InterruptedStart implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        Duration down = facts.downFor;
        if (!facts.impact.has(KILLS_TASK) || !facts.isSingle || facts.limits.isTooLong(down)) {
            return;
        }
        Duration delay = facts.group
                .mainTasks()
                .map(task -> task.restart().longestDelay())
                .min(Duration::compareTo)
                .orElse(Duration.ZERO);
        for (CheckBlock check : YoungAllocation.stillInGrace(facts).toList()) {
            Duration wasted = check.timeToRestart().orElseThrow();
            // The check fails up to one cycle after the crash, and passes up to one after the start.
            boolean interruptsTheStart =
                    wasted.compareTo(delay) > 0 && wasted.plus(check.cycle()).compareTo(down) < 0;
            if (interruptsTheStart && facts.limits.isTooLong(down.plus(wasted))) {
                String text = "Computed from the file: " + facts.group + " was down for " + Phrases.seconds(down)
                        + ". In an older allocation its check_restart interrupts that start, and it is down for at least "
                        + Phrases.seconds(down.plus(wasted));
                report.add(Outage.of(text, down.plus(wasted), facts.limits));
                report.add(CHECK_RESTART, check.origin(), YoungAllocation.grace(facts, check));
                return;
            }
        }
    }
}
