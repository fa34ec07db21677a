package io.nonet.pipeline.internal.read;

import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.List;
import java.util.stream.Stream;

/**
 * The job files that run together in one trial, after they were read from disk and before Nomad has parsed them.
 *
 * @param notChecked what their settings ask for, and their result will not cover
 */
public record ReadJob(JobEntry entry, TrialRequest request, ClusterChoice cluster, List<String> notChecked) {
    public ReadJob {
        notChecked = List.copyOf(notChecked);
    }

    public ReadJob with(TrialRequest other) {
        return new ReadJob(entry, other, cluster, notChecked);
    }

    /** For batch jobs whose disturbances nobody has named: their work may take minutes each time, or be over at once. */
    public ReadJob withoutDisturbances() {
        List<String> gaps = Stream.concat(
                        notChecked.stream(),
                        Stream.of("its disturbances, since it ends by itself (name them under against)"))
                .toList();
        return new ReadJob(entry, request.withoutDisturbances(), cluster, gaps);
    }
}
