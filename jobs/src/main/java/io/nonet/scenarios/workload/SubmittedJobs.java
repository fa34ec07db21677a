package io.nonet.scenarios.workload;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.JobModel;
import java.util.Map;

/** Makes a {@link RunningJob} of a job that Nomad already has, or of a child that it starts. For Nonet's own modules only. */
public final class SubmittedJobs {
    private SubmittedJobs() {}

    /**
     * Returns a job that was submitted in this version.
     *
     * @param model what Nonet has read from this version already
     */
    public static RunningJob of(Cluster cluster, JobSpec spec, JobModel model) {
        return new RunningJob(cluster, spec, model);
    }

    /** What Nonet has read from the version with which this object was made. */
    public static JobModel model(RunningJob job) {
        return job.model;
    }

    /** The dispatch of a job that is also periodic has a periodic child. */
    static RunningJob launch(RunningJob job, Map<String, String> meta, byte[] payload, String remedy) {
        if (job.model.parameters().isPresent()) {
            String dispatched;
            try {
                dispatched =
                        job.nomad().jobs().dispatch(job.id(), payload, meta).id();
            } catch (ApiException e) {
                throw new JobFileException(
                        "Cannot dispatch job " + job.id() + ": " + e.body().strip() + "\n" + remedy, e);
            }
            return launch(child(job, dispatched), meta, payload, remedy);
        }
        if (job.model.periodic().isPresent()) {
            String evaluation = job.nomad().jobs().launchPeriodic(job.id());
            return child(
                    job,
                    job.nomad().evaluations().read(evaluation).orElseThrow().jobId());
        }
        return job;
    }

    private static RunningJob child(RunningJob job, String id) {
        return new RunningJob(job.cluster(), job.nomad().jobs().spec(id).orElseThrow());
    }
}
