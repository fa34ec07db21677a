package io.nonet.client.nomad;

import io.nonet.client.HttpApi;
import java.util.List;

/** The services with provider {@code nomad}. */
public final class Services {
    private final HttpApi api;

    Services(HttpApi api) {
        this.api = api;
    }

    /** The instances of a service, whatever their checks say; empty if there is no such service. */
    public List<Instance> instances(String service) {
        return api.get("/v1/service/{service}", service).send().listOf(Instance.class);
    }

    /** An instance of a service. */
    public record Instance(String id, String nodeId, String allocId, String address, int port) {}
}
