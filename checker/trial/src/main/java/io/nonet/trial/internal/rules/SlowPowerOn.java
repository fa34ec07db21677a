package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. Nobody expects answers without power, so the time after it
 * has a limit only if the user gave one.
 */
final class SlowPowerOn implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        if (job.impact.has(DisturbanceEffect.CUTS_ALL_POWER)) {
            job.backAfter().filter(job.limits::exceedsMaxOutage).ifPresent(time -> {
                String text = "the job was back only " + Phrases.seconds(time) + " after the power";
                report.add(Outage.of(text, time, job.limits));
            });
        }
    }
}
