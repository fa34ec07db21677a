package io.nonet.client.nomad;

import io.nonet.client.ApiRequest;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import java.util.List;
import java.util.Optional;

/** Nomad's deployments. */
public final class Deployments {

    private final HttpApi api;

    Deployments(HttpApi api) {
        this.api = api;
    }

    public List<Deployment> list() {
        return api.get("/v1/deployments").send().listOf(Deployment.class);
    }

    public Optional<Deployment> read(String id) {
        return api.get("/v1/deployment/{deployment}", id).find(Deployment.class);
    }

    /** Promotes the canaries of all groups; returns the id of the evaluation. */
    public String promote(String id) {
        return evaluation(api.post("/v1/deployment/promote/{deployment}", id)
                .json(Json.object().put("DeploymentID", id).put("All", true)));
    }

    /** Marks a deployment as failed; returns the id of the evaluation. */
    public String fail(String id) {
        return evaluation(api.post("/v1/deployment/fail/{deployment}", id)
                .json(Json.object().put("DeploymentID", id)));
    }

    private static String evaluation(ApiRequest request) {
        return request.send().field("EvalID").asText();
    }
}
