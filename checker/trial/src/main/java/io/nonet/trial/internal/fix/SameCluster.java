package io.nonet.trial.internal.fix;

import io.nonet.client.nomad.Job;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.running.ClusterJob;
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

/** Runs the trials of {@code --fix} one after another on a cluster that is already running, and that may have other jobs. */
public record SameCluster(Cluster cluster, ClusterDirectory directory, Machines machines, AgentSystems systems) {
    /** Returns once its jobs are gone, since the next trial must find room and start anew. */
    public TrialOutcome run(TrialRequest request) {
        ParsedJobs parsed;
        try {
            parsed = ParsedJobs.on(cluster, directory, machines, systems, request);
        } catch (JobFileException e) {
            return TrialOutcome.refused(request, JobRefusal.obstacle(e));
        }
        List<RunningJob> jobs = parsed.jobs().stream()
                .<RunningJob>map(job -> new ClusterJob(cluster, job.spec(), job.model()))
                .toList();
        long before = jobs.stream().mapToLong(SameCluster::lastChange).max().orElse(0);
        TrialResult result;
        try {
            result = TrialRun.run(request, any -> parsed, List.of(cluster));
        } catch (JobFileException e) {
            // It may not have touched a job of the same name.
            removeChangedAfter(before, jobs);
            return TrialOutcome.refused(request, JobRefusal.obstacle(e));
        }
        removeChangedAfter(0, jobs);
        return new TrialOutcome(result, End.JUDGED, request.onlyStarts(), parsed.jobs(), List.of(), Optional.empty());
    }

    private void removeChangedAfter(long index, List<RunningJob> jobs) {
        TrialJobs.remove(
                cluster,
                systems,
                jobs.stream().filter(job -> lastChange(job) > index).toList());
    }

    /** The Raft index at which a job of that name was last submitted; 0 if there is none. */
    private static long lastChange(RunningJob job) {
        return job.nomad().jobs().read(job.id()).map(Job::jobModifyIndex).orElse(0L);
    }
}
