package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.RoundRecord;

/** Something that the disturbance itself has seen of a job. */
public record ObservationFacts(JobFacts job, JobObservation observation) {
    public RoundRecord round() {
        return job.round.record;
    }

    public Group group(String name) {
        return job.record.group(name);
    }
}
