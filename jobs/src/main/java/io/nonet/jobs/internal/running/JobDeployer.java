package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.prepare.PlannedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.Optional;

/** Runs and deploys a test's jobs, for the static methods of {@link RunningJob}. Start here to follow a job from its file to the cluster. */
public final class JobDeployer implements RunningJob.Factory {
    @Override
    public RunningJob deploy(Cluster any, JobFile file, Optional<Duration> limit) {
        RunningCluster cluster = RunningCluster.of(any);
        JobSubmitter submitter = new JobSubmitter(cluster);
        PlannedJob planned = submitter.prepare(file, KeptData.NONE);
        if (planned.endsByItself()) {
            throw new JobFileException(
                    file.name() + ": a batch job has no deployment; use RunningJob.run and awaitCompletion");
        }
        ClusterJob job = new ClusterJob(cluster, submitter.submit(planned.spec()));
        JobWaits waits = limit.isPresent() ? JobWaits.limited(job) : new JobWaits(job);
        waits.deployed(limit.orElseGet(waits::deploymentLimit));
        return job;
    }

    @Override
    public RunningJob run(Cluster cluster, JobFile file) {
        return run(RunningCluster.of(cluster), file, KeptData.NONE);
    }

    @Override
    public RunningJob runKeepingData(Cluster any, JobFile file) {
        RunningCluster cluster = RunningCluster.of(any);
        return run(
                cluster,
                file,
                KeptData.of(
                        cluster.directory(),
                        file.needs().consulKeys().keySet(),
                        file.needs().nomadVariables().keySet()));
    }

    @Override
    public RunningJob run(Cluster any, JobSpec spec) {
        RunningCluster cluster = RunningCluster.of(any);
        return new ClusterJob(cluster, new JobSubmitter(cluster).submit(spec));
    }

    private static RunningJob run(RunningCluster cluster, JobFile file, KeptData data) {
        JobSubmitter submitter = new JobSubmitter(cluster);
        return new ClusterJob(
                cluster, submitter.submit(submitter.prepare(file, data).spec()));
    }
}
