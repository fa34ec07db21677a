package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.IMAGE_PULL;

import io.nonet.jobs.internal.image.ClientPulls;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.JobFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It discards failures that are not the job's fault: a pull by
 * a client is never the job's doing.
 */
final class ImagePull implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        job.round
                .events()
                .filter(one -> one.is(EventType.PULLING_IMAGE) || one.is(EventType.FAILED_PULL))
                .reduce((first, next) -> first.is(EventType.FAILED_PULL) ? first : next)
                .map(pull -> "A client had to pull the image of " + pull.subject() + " meanwhile: " + pull.message()
                        + ". " + ClientPulls.REMEDY + ".\n")
                .ifPresent(text -> report.excuseAll(IMAGE_PULL, text + report.failures()));
    }
}
