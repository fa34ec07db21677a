package io.nonet.client.consul;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.HttpApi;
import io.nonet.topology.pki.Identity;
import java.util.List;
import java.util.Map;

/** Consul's service mesh: intentions, configuration entries and certificates. */
public final class ConsulConnect {
    private final HttpApi api;

    ConsulConnect(HttpApi api) {
        this.api = api;
    }

    /** Allows or denies the calls of one service to another; {@code *} stands for all. Replaces an intention between the two. */
    public void putIntention(String source, String destination, boolean allows) {
        api.put("/v1/connect/intentions/exact")
                .query("source", source)
                .query("destination", destination)
                .json(Map.of("SourceType", "consul", "Action", allows ? "allow" : "deny"))
                .send();
    }

    /** Whether intentions, or else the default of the ACLs, allow all calls of one service to another. */
    public boolean allows(String source, String destination) {
        return api.get("/v1/connect/intentions/check")
                .query("source", source)
                .query("destination", destination)
                .send()
                .field("Allowed")
                .asBoolean();
    }

    /** Whether an intention decides about the calls of one service to another by their paths, methods or headers. */
    public boolean hasPermissions(String source, String destination) {
        return api.get("/v1/config/service-intentions/{service}", destination).find(JsonNode.class).stream()
                .flatMap(entry -> valuesOf(entry.path("Sources")))
                .filter(one -> List.of(source, "*").contains(one.path("Name").asText()))
                .findFirst()
                .filter(one -> !one.path("Permissions").isEmpty())
                .isPresent();
    }

    /** The names of the configuration entries of a kind, such as {@code service-defaults}. */
    public List<String> entries(String kind) {
        return api.get("/v1/config/{kind}", kind).send().listOf(JsonNode.class).stream()
                .map(entry -> entry.path("Name").asText(kind))
                .toList();
    }

    public void deleteEntry(String kind, String name) {
        api.delete("/v1/config/{kind}/{name}", kind, name).send();
    }

    /** What the mesh takes a service to speak: {@code tcp}, {@code http}, {@code http2} or {@code grpc}. */
    public String protocol(String service) {
        return api.get("/v1/discovery-chain/{service}", service)
                .send()
                .field("Chain")
                .path("Protocol")
                .asText();
    }

    /** The end of the names in the mesh's certificates; empty, or an error, until its authority exists. */
    public String trustDomain() {
        return api.get("/v1/connect/ca/roots").send().field("TrustDomain").asText();
    }

    /** A certificate with which one calls others as this service. */
    public Identity certificate(String service) {
        ApiAnswer leaf = api.get("/v1/agent/connect/ca/leaf/{service}", service).send();
        return Identity.withAnyKey(
                leaf.field("CertPEM").asText(), leaf.field("PrivateKeyPEM").asText());
    }

    /** The newest version of Envoy that this agent supports, which Nomad chooses. Only an agent with gRPC tells it. */
    public String envoyVersion() {
        return api.get("/v1/agent/self")
                .send()
                .field("xDS")
                .at("/SupportedProxies/envoy/0")
                .asText();
    }
}
