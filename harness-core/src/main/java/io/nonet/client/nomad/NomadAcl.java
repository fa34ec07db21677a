package io.nonet.client.nomad;

import io.nonet.client.AclToken;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.MayBeAbsent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nomad's ACL policies and tokens. Each token made here has one policy, of the same name. */
public final class NomadAcl {
    private final HttpApi api;

    NomadAcl(HttpApi api) {
        this.api = api;
    }

    /**
     * Creates a token with a new secret, and its policy; replaces the rules of an existing policy.
     *
     * @param name letters, digits and {@code -}
     * @param rules such as <code>namespace "default" { policy = "read" }</code>
     */
    public AclToken createToken(String name, String rules) {
        api.post("/v1/acl/policy/{policy}", name)
                .json(Map.of("Name", name, "Rules", rules))
                .send();
        return api.post("/v1/acl/token")
                .json(Map.of("Name", name, "Type", "client", "Policies", List.of(name)))
                .send()
                .as(AclToken.class);
    }

    /** A token of this name, if there is one. Needs a management token. */
    public Optional<AclToken> token(String name) {
        return api.get("/v1/acl/tokens").send().listOf(Listed.class).stream()
                .filter(token -> token.name().equals(name))
                .findFirst()
                .map(token -> api.get("/v1/acl/token/{accessor}", token.accessorId())
                        .send()
                        .as(AclToken.class));
    }

    /** A token as the list has it, without its secret. */
    private record Listed(String accessorId, @MayBeAbsent String name) {}

    /** Deletes a token; its policy stays. */
    public void deleteToken(String accessorId) {
        api.delete("/v1/acl/token/{accessor}", accessorId).send();
    }

    /** The token that this client sends; fails with status 403 if there is no such token. */
    public AclToken self() {
        return api.get("/v1/acl/token/self").send().as(AclToken.class);
    }

    /** Creates a new cluster's first management token, with this UUID as its secret. Fails the second time. */
    public void bootstrap(String secret) {
        api.post("/v1/acl/bootstrap").json(Map.of("BootstrapSecret", secret)).send();
    }
}
