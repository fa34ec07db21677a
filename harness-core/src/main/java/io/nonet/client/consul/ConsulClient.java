package io.nonet.client.consul;

import io.nonet.client.HttpApi;
import io.nonet.client.MutualTls;
import io.nonet.client.RaftStatus;
import io.nonet.client.UnexpectedAnswerException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A client for the HTTP API of one Consul agent.
 *
 * <p>Example: {@code consul.kv().put("orders/1", "paid")}.
 *
 * <p>Each method makes one call and throws a {@link io.nonet.client.ClientException} if it fails; nothing is retried. Immutable and
 * thread-safe; needs no closing.
 */
public final class ConsulClient {

    private final HttpApi api;

    private ConsulClient(HttpApi api) {
        this.api = api;
    }

    /**
     * A client for the agent at an address such as {@code https://127.0.0.1:8501}; sends nothing yet.
     *
     * @throws IllegalArgumentException when {@code base} is anything but https, a host and perhaps a port
     */
    public static ConsulClient at(URI base, MutualTls tls) {
        return new ConsulClient(named(HttpApi.at(base, tls)));
    }

    /** A client for an agent whose address may change; {@code base} is called before each call. */
    public static ConsulClient at(Supplier<URI> base, MutualTls tls) {
        return new ConsulClient(named(HttpApi.at(base, tls)));
    }

    /** A client for the first of several agents that can be reached; see {@link HttpApi#atFirstOf}. */
    public static ConsulClient atFirstOf(Supplier<List<URI>> bases, MutualTls tls) {
        return new ConsulClient(named(HttpApi.atFirstOf(bases, tls)));
    }

    /** Returns a copy of this client with another timeout per call than 10 s; blocking queries add their wait time. */
    public ConsulClient withCallTimeout(Duration timeout) {
        return new ConsulClient(api.withCallTimeout(timeout));
    }

    /** Returns a copy of this client with this consistency mode for reads. */
    public ConsulClient with(Consistency consistency) {
        return new ConsulClient(consistency.of(api));
    }

    /**
     * Returns a copy of this client with more to say about answers that lack {@linkplain UnexpectedAnswerException#missingFields fields}.
     *
     * @param version returns the agent's current version for the message, such as {@code 1.14.3}
     * @param listener gets each such exception before it is thrown
     */
    public ConsulClient reportingMissingFields(Supplier<String> version, Consumer<UnexpectedAnswerException> listener) {
        return new ConsulClient(api.reportingMissingFields(() -> "Consul " + version.get(), listener));
    }

    /**
     * Returns a copy of this client with the secret of an ACL token.
     *
     * @param secret empty to send no token
     */
    public ConsulClient withToken(String secret) {
        return new ConsulClient(api.withHeader("X-Consul-Token", secret));
    }

    private static HttpApi named(HttpApi api) {
        return api.reportingMissingFields(() -> "Consul", failure -> {});
    }

    /** Scheme, host and port of the agent. */
    public URI base() {
        return api.base();
    }

    /** Any endpoint, with this client's agents, certificate and token: {@code api().get("/v1/coordinate/nodes").send().json()}. */
    public HttpApi api() {
        return api;
    }

    public RaftStatus status() {
        return new RaftStatus(api);
    }

    public ConsulAcl acl() {
        return new ConsulAcl(api);
    }

    public ConsulAgent agent() {
        return new ConsulAgent(api);
    }

    public AgentServices services() {
        return new AgentServices(api);
    }

    public ConsulOperator operator() {
        return new ConsulOperator(api);
    }

    public ConsulConnect connect() {
        return new ConsulConnect(api);
    }

    public Catalog catalog() {
        return new Catalog(api);
    }

    public Health health() {
        return new Health(api);
    }

    public KeyValues kv() {
        return new KeyValues(api);
    }

    public Sessions sessions() {
        return new Sessions(api);
    }
}
