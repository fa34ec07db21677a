package io.nonet.client.nomad;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.HttpApi;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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

    /** Deletes the registration of an instance. */
    public void delete(String service, String id) {
        api.delete("/v1/service/{service}/{id}", service, id).send();
    }

    /** An instance of a service. */
    public record Instance(String id, String nodeId, String allocId, String address, int port) {}

    /** The names of the services, by namespace. */
    public Map<String, List<String>> names() {
        return api.get("/v1/services").send().listOf(JsonNode.class).stream()
                .collect(Collectors.toMap(
                        one -> one.path("Namespace").asText(), one -> one.findValuesAsText("ServiceName")));
    }

    /** The tags of the instances of a service. */
    public List<String> tags(String service) {
        return api.get("/v1/service/{service}", service).send().listOf(JsonNode.class).stream()
                .flatMap(one -> valuesOf(one.path("Tags")))
                .map(JsonNode::asText)
                .distinct()
                .toList();
    }
}
