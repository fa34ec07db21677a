package io.nonet.client.nomad;

import io.nonet.client.HttpApi;
import java.util.List;

/**
 * The allocations, deployments, evaluations and versions of one job. If Nomad has no such job, the first three are empty lists; the
 * other methods throw an {@link io.nonet.client.ApiException} with status 404.
 */
public final class JobHistory {

    private final HttpApi api;
    private final String id;

    JobHistory(HttpApi api, String id) {
        this.api = api;
        this.id = id;
    }

    /** Returns its allocations, including ended ones. */
    public List<Allocation> allocations() {
        return Allocation.stubs(api.get("/v1/job/{job}/allocations", id));
    }

    public List<Deployment> deployments() {
        return api.get("/v1/job/{job}/deployments", id).send().listOf(Deployment.class);
    }

    public List<Evaluation> evaluations() {
        return api.get("/v1/job/{job}/evaluations", id).send().listOf(Evaluation.class);
    }

    /** The number of its allocations in each state. */
    public JobSummary summary() {
        return api.get("/v1/job/{job}/summary", id).send().as(JobSummary.class);
    }

    /** Returns its versions, newest first. */
    public List<Job> versions() {
        return api.get("/v1/job/{job}/versions", id).send().as(Versions.class).versions();
    }

    private record Versions(List<Job> versions) {}
}
