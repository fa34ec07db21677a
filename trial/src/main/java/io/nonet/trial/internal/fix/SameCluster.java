package io.nonet.trial.internal.fix;

import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import io.nonet.trial.internal.run.TrialRequest;
import io.nonet.trial.internal.run.TrialRun;
import java.util.List;
import java.util.Optional;

/** Runs one trial after another on a ready cluster, which may have other jobs. */
public record SameCluster(Cluster cluster) {
    /** Returns once its jobs are gone, since the next trial must find room and start anew. */
    public TrialOutcome run(TrialRequest request) {
        ParsedJobs parsed;
        try {
            parsed = ParsedJobs.on(cluster, request);
        } catch (JobFileException e) {
            return TrialOutcome.refused(request, Story.reason(e));
        }
        try {
            TrialResult result = TrialRun.run(request, any -> parsed, List.of(cluster));
            return new TrialOutcome(
                    result, End.JUDGED, request.onlyStarts(), parsed.jobs(), List.of(), Optional.empty());
        } catch (JobFileException e) {
            return TrialOutcome.refused(request, Story.reason(e));
        } finally {
            TrialJobs.remove(
                    cluster,
                    parsed.jobs().stream()
                            .map(job -> new RunningJob(cluster, job.spec(), job.model()))
                            .filter(job -> job.nomad().jobs().read(job.id()).isPresent())
                            .toList());
        }
    }
}
