package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.REPLACED;

import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.function.Predicate;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad has replaced instances in a
 * disturbance that affects no task.
 */
final class NeedlessReplacement implements Rule<JobFacts> {
    private final Predicate<JobFacts> wasSeenToFail;

    NeedlessReplacement(Predicate<JobFacts> wasSeenToFail) {
        this.wasSeenToFail = wasSeenToFail;
    }

    @Override
    public void check(JobFacts job, Report report) {
        List<String> gone = job.record.groups().stream()
                .flatMap(seen -> seen.before().stream().filter(old -> !seen.stillRuns(old)))
                .map(Phrases::name)
                .toList();
        if (job.impact.kind() == Kind.INDIRECT
                && !gone.isEmpty()
                && !job.record.isBatch()
                && !wasSeenToFail.test(job)) {
            String text = "Nomad replaced " + Phrases.some(gone) + ", although the fault did not affect any task";
            report.add(REPLACED, text);
        }
    }
}
