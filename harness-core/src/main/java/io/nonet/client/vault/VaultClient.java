package io.nonet.client.vault;

import static io.nonet.client.internal.JsonNodes.forEachField;
import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiRequest;
import io.nonet.client.HttpApi;
import io.nonet.client.MutualTls;
import io.nonet.client.internal.Json;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A client for Vault or OpenBao. Paths are those of {@code vault read} and {@code vault write}.
 *
 * <p>Example: {@code vault.write("kv/data/shop", Map.of("data", Map.of("password", password)))}.
 *
 * <p>Each method makes one call and throws a {@link io.nonet.client.ClientException} if it fails. Immutable and thread-safe.
 */
public final class VaultClient {
    private static final String PATH = "/v1/{+path}";

    private final HttpApi api;

    private VaultClient(HttpApi api) {
        this.api = api;
    }

    /** A client without a token; {@code base} is called before each call. */
    public static VaultClient at(Supplier<URI> base, MutualTls tls) {
        return new VaultClient(HttpApi.at(base, tls));
    }

    /** Returns a copy of this client with a token; an empty one sends none. */
    public VaultClient withToken(String token) {
        return new VaultClient(api.withHeader("X-Vault-Token", token));
    }

    /** Returns a copy of this client with another timeout per call than 10 s. */
    public VaultClient withCallTimeout(Duration timeout) {
        return new VaultClient(api.withCallTimeout(timeout));
    }

    public URI base() {
        return api.base();
    }

    /** Any endpoint, with this client's certificate and token: {@code api().get("/v1/sys/seal-status").send().json()}. */
    public HttpApi api() {
        return api;
    }

    /** What a server that answers can do. */
    public enum State {
        UNINITIALIZED,
        SEALED,
        /** Unsealed, but it does not serve requests yet. */
        STANDBY,
        ACTIVE
    }

    public State state() {
        return switch (api.get("/v1/sys/health").accepting(429, 501, 503).send().status()) {
            case 501 -> State.UNINITIALIZED;
            case 503 -> State.SEALED;
            case 429 -> State.STANDBY;
            default -> State.ACTIVE;
        };
    }

    /** The field {@code data} of what is at a path; empty if there is nothing. */
    public Optional<JsonNode> read(String path) {
        return data(api.get(PATH, path));
    }

    /** The names below a path. */
    public List<String> list(String path) {
        return data(api.get(PATH, path).query("list", "true")).stream()
                .flatMap(data -> valuesOf(data.path("keys")))
                .map(JsonNode::asText)
                .toList();
    }

    private static Optional<JsonNode> data(ApiRequest request) {
        return request.find(JsonNode.class).map(answer -> answer.path("data"));
    }

    /** Sends a value as JSON. Returns the whole answer; an empty object if there is none. */
    public JsonNode write(String path, Object value) {
        ApiAnswer answer = api.put(PATH, path).json(value).send();
        return answer.text().isEmpty() ? Json.object() : answer.as(JsonNode.class);
    }

    public void delete(String path) {
        api.delete(PATH, path).send();
    }

    /** The description of each secrets engine, by its path without a slash at the end. */
    public Map<String, JsonNode> mounts() {
        return table("sys/mounts");
    }

    /** Returns the description of each auth method, by its path without a slash at the end. */
    public Map<String, JsonNode> authMethods() {
        return table("sys/auth");
    }

    private Map<String, JsonNode> table(String path) {
        Map<String, JsonNode> table = new TreeMap<>();
        forEachField(
                api.get(PATH, path).send().field("data"),
                (name, entry) -> table.put(name.replaceFirst("/$", ""), entry));
        return table;
    }

    /** The text of a policy; empty if there is none of this name. */
    public Optional<String> policy(String name) {
        return read("sys/policies/acl/" + name).map(data -> data.path("policy").asText());
    }

    public void putPolicy(String name, String rules) {
        write("sys/policies/acl/" + name, Map.of("policy", rules));
    }
}
