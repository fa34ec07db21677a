package io.nonet.jobs.internal.running;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.scenarios.workload.RunningJob;

/** A running job as Nonet's own classes see it, which also need to know what it consists of. */
public interface SubmittedJob extends RunningJob {
    /** Each running job is one, since only Nonet makes them. */
    static SubmittedJob of(RunningJob job) {
        return (SubmittedJob) job;
    }

    JobModel model();

    /** The same job, with the settings of one of its versions. */
    SubmittedJob inVersion(JobVersion version);

    @Override
    RunningCluster cluster();
}
