package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Sighting;

/** Something that the disturbance itself has seen of a job. */
public record SightingFacts(JobFacts job, Sighting sighting) {
    public RoundRecord round() {
        return job.round.record;
    }

    public Group group(String name) {
        return job.record.group(name);
    }
}
