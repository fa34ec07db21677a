package io.nonet.client.consul;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.HttpApi;
import java.util.Map;
import java.util.Set;

/** The services and checks registered with one agent, which copies them to the catalog within moments. */
public final class AgentServices {

    private final HttpApi api;

    AgentServices(HttpApi api) {
        this.api = api;
    }

    /** Registers a service; replaces the one with the same id and its checks. */
    public void register(ServiceRegistration service) {
        api.put("/v1/agent/service/register")
                .flag("replace-existing-checks")
                .json(service)
                .send();
    }

    /**
     * Deregisters a service and its checks.
     *
     * @throws io.nonet.client.ApiException with status 404 if it is not registered with this agent
     */
    public void deregister(String serviceId) {
        api.put("/v1/agent/service/deregister/{service}", serviceId).send();
    }

    /** Registers a check of the agent's node; replaces the one with the same id. */
    public void registerCheck(ServiceCheck check) {
        api.put("/v1/agent/check/register")
                .json(new NodeCheck(check.checkId(), check.checkId(), check))
                .send();
    }

    private record NodeCheck(
            @JsonProperty("ID") String id,
            String name,
            @JsonUnwrapped @JsonIgnoreProperties("CheckID") ServiceCheck check) {}

    /**
     * Deregisters a check. For the check of a maintenance mode, this ends that mode.
     *
     * @throws io.nonet.client.ApiException if it is not registered with this agent
     */
    public void deregisterCheck(String checkId) {
        api.put("/v1/agent/check/deregister/{check}", checkId).send();
    }

    /** The ids of the services that this agent has, whatever the servers know of them. */
    public Set<String> ids() {
        return Set.copyOf(
                api.get("/v1/agent/services").send().mapOf(ObjectNode.class).keySet());
    }

    /** The checks of this agent with their last results, by check id. */
    public Map<String, HealthCheck> checks() {
        return api.get("/v1/agent/checks").send().mapOf(HealthCheck.class);
    }

    /**
     * Reports the result of a TTL check. It counts until the check's TTL expires.
     *
     * @param output a note for operators; may be empty
     * @throws io.nonet.client.ApiException with status 404 if this agent has no such TTL check
     */
    public void report(String checkId, CheckStatus status, String output) {
        api.put("/v1/agent/check/update/{check}", checkId)
                .json(Map.of("Status", status.label(), "Output", output))
                .send();
    }
}
