package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.RESTARTS;

import io.nonet.jobs.internal.model.RestartBlock;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Crashed;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells how Nomad keeps trying to run a task that crashes
 * again and again. For a single instance, the pause may be too long.
 */
final class RestartPolicy implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (!(facts.observation() instanceof Crashed seen)) {
            return;
        }
        Group group = facts.group(seen.group());
        RestartBlock restart = group.task(seen.task()).orElseThrow().restart();
        if (!seen.isUsedUp() && !restart.canBeUsedUp()) {
            String text = "Computed from the file: task " + seen.task() + " of " + group
                    + " hardly uses up its attempts, since Nomad counts anew after " + Phrases.time(restart.interval());
            report.add(RESTARTS, group.origin(), text + ".");
            return;
        }
        String then = restart.fails()
                ? "Nomad replaces its instance. It waits " + Phrases.time(group.rescheduleDelay())
                        + " for that, and by default longer each time"
                : "it waits for the end of its restart interval of " + Phrases.time(restart.interval());
        String text = (seen.isUsedUp() ? "" : "Computed from the file: ") + "once task " + seen.task() + " of " + group
                + " has used up its " + Phrases.count(restart.attempts(), "attempt") + ", " + then;
        Duration pause = restart.fails() ? group.rescheduleDelay() : restart.interval();
        if (facts.round().isSingle(group) && facts.job().limits.exceedsMaxOutage(pause)) {
            report.add(group.origin(), Outage.of(text, pause, facts.job().limits));
        } else {
            report.add(RESTARTS, group.origin(), Phrases.sentence(text));
        }
    }
}
