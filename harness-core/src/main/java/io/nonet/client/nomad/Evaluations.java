package io.nonet.client.nomad;

import io.nonet.client.HttpApi;
import java.util.List;
import java.util.Optional;

/** Nomad's evaluations. */
public final class Evaluations {

    private final HttpApi api;

    Evaluations(HttpApi api) {
        this.api = api;
    }

    public List<Evaluation> list() {
        return api.get("/v1/evaluations").send().listOf(Evaluation.class);
    }

    public Optional<Evaluation> read(String id) {
        return api.get("/v1/evaluation/{evaluation}", id).find(Evaluation.class);
    }

    /** The allocations that an evaluation created or changed. */
    public List<Allocation> allocations(String id) {
        return Allocation.stubs(api.get("/v1/evaluation/{evaluation}/allocations", id));
    }
}
