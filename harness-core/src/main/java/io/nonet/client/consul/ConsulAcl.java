package io.nonet.client.consul;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.AclToken;
import io.nonet.client.ApiException;
import io.nonet.client.HttpApi;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Consul's ACL policies and tokens. Each token made here has one policy, of the same name. */
public final class ConsulAcl {
    private static final String ANONYMOUS = "/v1/acl/token/00000000-0000-0000-0000-000000000002";

    private final HttpApi api;

    ConsulAcl(HttpApi api) {
        this.api = api;
    }

    private record Listed(String accessorId, String description) {}

    /**
     * Creates a token with a new secret, and its policy; replaces the rules of an existing policy.
     *
     * @param name letters, digits, {@code _} and {@code -}
     * @param rules such as <code>key_prefix "shop/" { policy = "write" }</code>
     */
    public AclToken createToken(String name, String rules) {
        return createToken(name, rules, UUID.randomUUID().toString());
    }

    /** Works like the overload above, but with a given secret, which is a UUID that no other token has. */
    public AclToken createToken(String name, String rules, String secret) {
        putPolicy(name, rules);
        return api.put("/v1/acl/token")
                .json(Map.of("Description", name, "SecretID", secret, "Policies", List.of(Map.of("Name", name))))
                .send()
                .as(AclToken.class);
    }

    /** Gives the anonymous token one more policy; replaces the rules of an existing one. */
    public void allowAnonymous(String name, String rules) {
        putPolicy(name, rules);
        ObjectNode token = api.get(ANONYMOUS).send().as(ObjectNode.class);
        token.withArrayProperty("Policies").addObject().put("Name", name);
        api.put(ANONYMOUS).json(token).send();
    }

    /** The names of the anonymous token's policies. */
    public List<String> anonymousPolicies() {
        return api.get(ANONYMOUS).send().as(ObjectNode.class).path("Policies").findValuesAsText("Name");
    }

    private void putPolicy(String name, String rules) {
        Map<String, String> policy = Map.of("Name", name, "Rules", rules);
        try {
            api.put("/v1/acl/policy").json(policy).send();
        } catch (ApiException e) {
            if (!e.body().contains("already exists")) {
                throw e;
            }
            String id = api.get("/v1/acl/policy/name/{policy}", name)
                    .send()
                    .field("ID")
                    .asText();
            api.put("/v1/acl/policy/{policy}", id).json(policy).send();
        }
    }

    /** The description of each token, by its accessor ID. */
    public Map<String, String> tokens() {
        return api.get("/v1/acl/tokens").send().listOf(Listed.class).stream()
                .collect(Collectors.toUnmodifiableMap(Listed::accessorId, Listed::description));
    }

    /** Deletes a token; its policy stays. Agents in client mode may accept it for 30 s more. */
    public void deleteToken(String accessorId) {
        api.delete("/v1/acl/token/{accessor}", accessorId).send();
    }

    /** The token that this client sends; fails with status 403 if there is no such token. */
    public AclToken self() {
        return api.get("/v1/acl/token/self").send().as(AclToken.class);
    }

    /** Sets the token with which the agent registers its node, until it restarts. If that is a change, it registers all anew. */
    public void setAgentToken(String secret) {
        api.put("/v1/agent/token/agent").json(Map.of("Token", secret)).send();
    }
}
