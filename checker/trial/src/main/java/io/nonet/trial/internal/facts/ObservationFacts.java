package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.RoundRecord;
import java.util.List;

/** One {@link JobObservation} together with the facts about its job, as the verdict's rules get it. */
public record ObservationFacts(JobFacts job, JobObservation observation) {
    public RoundRecord round() {
        return job.round.record;
    }

    public Group group(String name) {
        return job.record.group(name);
    }

    public static List<ObservationFacts> observations(JobFacts job) {
        return job.record.observations().stream()
                .map(seen -> new ObservationFacts(job, seen))
                .toList();
    }
}
