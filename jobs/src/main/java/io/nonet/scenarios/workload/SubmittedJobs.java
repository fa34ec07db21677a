package io.nonet.scenarios.workload;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.observe.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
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

    /**
     * Starts the job's work now: launches a periodic job, dispatches a parameterized one. Does nothing for other jobs.
     *
     * @param with meta and payload for a parameterized job
     * @return the job that has the allocations
     * @throws JobFileException if Nomad refuses the dispatch, or the payload cannot be read
     */
    public static RunningJob work(RunningJob job, JobNeeds.Dispatch with) {
        try {
            byte[] payload = with.payload().isEmpty() || job.model.parameters().isEmpty()
                    ? new byte[0]
                    : Files.readAllBytes(with.payload().get());
            return launch(
                    job, with.meta(), payload, "Set --payload FILE and --meta NAME=VALUE, or use JobNeeds.Dispatch.");
        } catch (IOException e) {
            throw new JobFileException(
                    "Cannot read the payload " + with.payload().orElseThrow() + ": " + FileErrors.reason(e), e);
        }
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
