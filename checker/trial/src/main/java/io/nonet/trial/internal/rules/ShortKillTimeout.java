package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad has killed a task that was still
 * shutting down.
 */
final class ShortKillTimeout implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        if (symptoms.failedInHandover() && group.delaysShutdown()) {
            String why = "Give the task more time to shut down. Nomad killed it too early, and requests failed.";
            symptoms.killed()
                    .flatMap(group::task)
                    .flatMap(task ->
                            group.longerKillTimeout(task.name()).map(line -> ServiceAdvice.inTask(task.name(), line)))
                    .ifPresent(lines -> report.advise(group, AdviceKind.KILL_TIMEOUT, why, lines));
        }
    }
}
