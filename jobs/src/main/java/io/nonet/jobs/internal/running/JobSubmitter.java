package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobSubmission;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.prepare.JobGaps;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.jobs.internal.prepare.PlannedJob;
import io.nonet.scenarios.workload.JobFile;

/** Hands the jobs of a test to Nomad. */
record JobSubmitter(RunningCluster cluster) {
    /** Prepares the cluster for a job. What that leaves untested becomes a gap, which lets the test not pass. */
    PlannedJob prepare(JobFile file, KeptData data) {
        PlannedJob planned = new JobPreparation(cluster).prepare(file, data);
        LateChecks.addGaps(cluster.name(), new JobGaps(cluster, file.hcl(), planned)::find);
        return planned;
    }

    /** Registers a job, and returns it. All waits are for this version from now on. */
    JobSpec submit(JobSpec spec) {
        JobSubmission submission =
                cluster.nomad().inNamespace(spec.namespace()).jobs().run(spec);
        JobVersion.choose(cluster, submission.jobModifyIndex());
        return spec;
    }
}
