package io.nonet.client.consul;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.HttpApi;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Consul's catalog of nodes and services, healthy or not. */
public final class Catalog {

    private final HttpApi api;

    Catalog(HttpApi api) {
        this.api = api;
    }

    public List<CatalogNode> nodes() {
        return api.get("/v1/catalog/nodes").send().listOf(CatalogNode.class);
    }

    public Answer<List<CatalogNode>> nodes(BlockingQuery query) {
        return query.listOf(CatalogNode.class, api.get("/v1/catalog/nodes"));
    }

    /** The names of all services, each with the tags that any of its instances has. */
    public Map<String, List<String>> services() {
        return services(api.get("/v1/catalog/services").send());
    }

    public Answer<Map<String, List<String>>> services(BlockingQuery query) {
        ApiAnswer answer = query.on(api.get("/v1/catalog/services")).send();
        return Answer.of(services(answer), answer);
    }

    /** The instances of a service; an empty list if there is no such service. */
    public List<CatalogService> service(String name) {
        return api.get("/v1/catalog/service/{service}", name).send().listOf(CatalogService.class);
    }

    public Answer<List<CatalogService>> service(String name, BlockingQuery query) {
        return query.listOf(CatalogService.class, api.get("/v1/catalog/service/{service}", name));
    }

    /**
     * Removes a node with its services and checks; does nothing if there is none. Meant for nodes without an agent: an agent
     * registers its own node and services again.
     */
    public void deregister(String node) {
        api.put("/v1/catalog/deregister").json(Map.of("Node", node)).send();
    }

    private static Map<String, List<String>> services(ApiAnswer answer) {
        // Not mapOf, which would leave out a service whose tags are null.
        return answer.as(ObjectNode.class).properties().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey,
                        service -> valuesOf(service.getValue())
                                .map(JsonNode::asText)
                                .toList()));
    }
}
