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
    public RunningJob deploy(Cluster cluster, JobFile file, Optional<Duration> limit) {
        JobSubmitter submitter = new JobSubmitter(RunningCluster.of(cluster));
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
        return run(
                cluster,
                new JobSubmitter(RunningCluster.of(cluster))
                        .prepare(file, KeptData.NONE)
                        .spec());
    }

    @Override
    public RunningJob runKeepingData(Cluster cluster, JobFile file) {
        KeptData data = KeptData.of(
                RunningCluster.of(cluster).directory(),
                file.needs().consulKeys().keySet(),
                file.needs().nomadVariables().keySet());
        return run(
                cluster,
                new JobSubmitter(RunningCluster.of(cluster)).prepare(file, data).spec());
    }

    @Override
    public RunningJob run(Cluster cluster, JobSpec spec) {
        return new ClusterJob(cluster, new JobSubmitter(RunningCluster.of(cluster)).submit(spec));
    }
}
