package io.nonet.client.nomad;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import io.nonet.client.internal.MayBeAbsent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Nomad's jobs. The allocations and deployments of one are in its {@link #history}.
 *
 * <p>Changes throw an {@link io.nonet.client.UnexpectedAnswerException} if the agent reports success but no index for the change. A
 * Nomad 1.4.3 client that is shutting down answers so if it could not forward the call to a server ({@code RPC} in
 * {@code client/rpc.go}). The change may or may not have taken effect.
 */
public final class Jobs {
    private static final String RECORDED = "JobModifyIndex";
    private static final String JOB = "/v1/job/{job}";

    private final HttpApi api;

    Jobs(HttpApi api) {
        this.api = api;
    }

    /**
     * Parses a job file in HCL.
     *
     * @param canonicalize whether to fill in default values
     * @throws io.nonet.client.ApiException with status 400 and the position of the error if the file is invalid
     */
    public JobSpec parse(String hcl, boolean canonicalize) {
        ObjectNode request = Json.object().put("JobHCL", hcl).put("Canonicalize", canonicalize);
        return new JobSpec(
                api.post("/v1/jobs/parse").json(request).needing("ID").send().as(ObjectNode.class));
    }

    /** A dry run: returns what running this job would change. */
    public JobPlan plan(JobSpec job) {
        ObjectNode request = Json.object().put("Diff", true).set("Job", job.json());
        return api.post("/v1/job/{job}/plan", job.id()).json(request).send().as(JobPlan.class);
    }

    /** Registers a new job, or updates the one with its id; returns before anything is placed. */
    public JobSubmission run(JobSpec job) {
        ObjectNode request = Json.object().set("Job", job.json());
        return api.post("/v1/jobs").json(request).send().recorded(JobSubmission.class, RECORDED);
    }

    public List<JobStub> list() {
        return list("");
    }

    public List<JobStub> list(String prefix) {
        return api.get("/v1/jobs").query("prefix", prefix).send().listOf(JobStub.class);
    }

    /** The job with this id, if there is one; it may be stopped. */
    public Optional<Job> read(String id) {
        return api.get(JOB, id).find(Job.class);
    }

    /** The full specification of the job with this id, which can be run again. */
    public Optional<JobSpec> spec(String id) {
        return api.get(JOB, id)
                .needing("ID", "Version", "TaskGroups")
                .find(ObjectNode.class)
                .map(JobSpec::new);
    }

    /** The allocations, deployments, evaluations and versions of the job with this id. */
    public JobHistory history(String id) {
        return new JobHistory(api, id);
    }

    /**
     * Stops a job; returns before its tasks have ended.
     *
     * @param purge whether to delete it at once instead of at the next garbage collection
     */
    public JobSubmission stop(String id, boolean purge) {
        return api.delete(JOB, id)
                .query("purge", Boolean.toString(purge))
                .send()
                .recorded(JobSubmission.class, RECORDED);
    }

    /** Stops and deletes a job that nobody uses: its tasks are told to stop at once, whatever its {@code shutdown_delay}. */
    public void remove(String id) {
        api.delete(JOB, id)
                .query("purge", "true")
                .query("no_shutdown_delay", "true")
                .send();
    }

    /** Has the scheduler look at a job again; returns the id of the evaluation. Nomad refuses it for a periodic or parameterized job. */
    public String evaluate(String id) {
        return api.post("/v1/job/{job}/evaluate", id)
                .json(Map.of("JobID", id))
                .send()
                .field("EvalID")
                .asText();
    }

    /** Dispatches a parameterized job with this payload, which may be empty, and this meta data. */
    public DispatchedJob dispatch(String id, byte[] payload, Map<String, String> meta) {
        ObjectNode request = Json.object();
        request.put("Payload", payload);
        meta.forEach(request.putObject("Meta")::put);
        return api.post("/v1/job/{job}/dispatch", id)
                .json(request)
                .send()
                .recorded(DispatchedJob.class, "JobCreateIndex");
    }

    /** Launches a periodic job now; returns the id of the evaluation, which names the launched job. */
    public String launchPeriodic(String id) {
        return api.post("/v1/job/{job}/periodic/force", id)
                .send()
                .field("EvalID")
                .asText();
    }

    /** When Nomad would launch a periodic job next; empty for other jobs. */
    public Optional<Instant> nextLaunch(JobSpec job) {
        ObjectNode request = Json.object().set("Job", job.json());
        Schedule plan =
                api.post("/v1/job/{job}/plan", job.id()).json(request).send().as(Schedule.class);
        return Optional.ofNullable(plan.nextPeriodicLaunch()).filter(Instant.EPOCH::isBefore);
    }

    private record Schedule(@MayBeAbsent @Nullable Instant nextPeriodicLaunch) {}

    /** Changes the count of a group; the message is saved with the job's scaling events. */
    public JobSubmission scale(String id, String group, int count, String message) {
        ObjectNode request = Json.object().put("Count", count).put("Message", message);
        request.putObject("Target").put("Group", group);
        return api.post("/v1/job/{job}/scale", id).json(request).send().recorded(JobSubmission.class, RECORDED);
    }

    public JobSubmission revert(String id, long version) {
        ObjectNode request = Json.object().put("JobID", id).put("JobVersion", version);
        return api.post("/v1/job/{job}/revert", id).json(request).send().recorded(JobSubmission.class, RECORDED);
    }
}
