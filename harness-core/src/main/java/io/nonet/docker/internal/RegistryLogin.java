package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import java.util.Base64;

/** The credentials for a Docker registry. Parts that the registry does not need are empty. */
public record RegistryLogin(String user, String password, String identityToken, String registryToken) {
    /** No credentials, for public images. */
    public static final RegistryLogin NONE = of("", "");

    /** A login without tokens. */
    public static RegistryLogin of(String user, String password) {
        return new RegistryLogin(user, password, "", "");
    }

    /** The value of the engine's header {@code X-Registry-Auth}. */
    String header(String server) {
        ObjectNode json = Json.object();
        if (!equals(NONE)) {
            json.put("username", user)
                    .put("password", password)
                    .put("identitytoken", identityToken)
                    .put("registrytoken", registryToken)
                    .put("serveraddress", server);
        }
        return Base64.getUrlEncoder().encodeToString(json.toString().getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "RegistryLogin";
    }
}
