package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.WorkFacts;
import io.nonet.trial.internal.finding.FindingType;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells how a batch job has finished its work. */
final class WorkFinished implements Rule<WorkFacts> {
    @Override
    public void check(WorkFacts work, Report report) {
        if (work.finished() < work.count()) {
            return;
        }
        if (work.begun() > work.count() && !work.owner().round.checkPassed()) {
            report.add(FindingType.BEGUN_AGAIN, work.summary() + " What the interrupted run had done was done again.");
        } else if (work.begun() > work.count()
                || work.isIndirect()
                || work.owner().seen.wasSpared()) {
            report.add(FindingType.RUNS, work.summary());
        } else {
            String text = "The work of " + work.owner().group + " was over before the disturbance had interrupted it.";
            report.add(FindingType.NOT_SHOWN, text);
        }
    }
}
