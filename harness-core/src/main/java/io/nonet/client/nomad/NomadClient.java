package io.nonet.client.nomad;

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
 * A client for the HTTP API of one Nomad agent.
 *
 * <p>Example: {@code nomad.jobs().run(nomad.jobs().parse(hcl, true))}.
 *
 * <p>Each method makes one call and throws a {@link io.nonet.client.ClientException} if it fails; nothing is retried. Immutable and
 * thread-safe; needs no closing.
 */
public final class NomadClient {

    private final HttpApi api;

    private NomadClient(HttpApi api) {
        this.api = api;
    }

    /**
     * A client for the agent at an address such as {@code https://127.0.0.1:4646}; sends nothing yet.
     *
     * @throws IllegalArgumentException when {@code base} is anything but https, a host and perhaps a port
     */
    public static NomadClient at(URI base, MutualTls tls) {
        return new NomadClient(named(HttpApi.at(base, tls)));
    }

    /** A client for an agent whose address may change; {@code base} is called before each call. */
    public static NomadClient at(Supplier<URI> base, MutualTls tls) {
        return new NomadClient(named(HttpApi.at(base, tls)));
    }

    /** A client for the first of several agents that can be reached; see {@link HttpApi#atFirstOf}. */
    public static NomadClient atFirstOf(Supplier<List<URI>> bases, MutualTls tls) {
        return new NomadClient(named(HttpApi.atFirstOf(bases, tls)));
    }

    /** Returns a copy of this client with another timeout per call than 10 s. */
    public NomadClient withCallTimeout(Duration timeout) {
        return new NomadClient(api.withCallTimeout(timeout));
    }

    /** Returns a copy of this client with stale reads: any server answers, not only the leader. */
    public NomadClient stale() {
        return new NomadClient(api.withReadFlag("stale"));
    }

    /** Returns a copy of this client for another namespace than {@code default}; for lists, {@code *} means all namespaces. */
    public NomadClient inNamespace(String namespace) {
        return new NomadClient(api.withQuery("namespace", namespace));
    }

    /**
     * Returns a copy of this client with more to say about answers that lack {@linkplain UnexpectedAnswerException#missingFields fields}.
     *
     * @param version returns the agent's current version for the message, such as {@code 1.6.3}
     * @param listener gets each such exception before it is thrown
     */
    public NomadClient reportingMissingFields(Supplier<String> version, Consumer<UnexpectedAnswerException> listener) {
        return new NomadClient(api.reportingMissingFields(() -> "Nomad " + version.get(), listener));
    }

    /**
     * Returns a copy of this client with the secret of an ACL token.
     *
     * @param secret empty to send no token
     */
    public NomadClient withToken(String secret) {
        return new NomadClient(api.withHeader("X-Nomad-Token", secret));
    }

    private static HttpApi named(HttpApi api) {
        return api.reportingMissingFields(() -> "Nomad", failure -> {});
    }

    /** Scheme, host and port of the agent. */
    public URI base() {
        return api.base();
    }

    /** Any endpoint, with this client's agents, certificate, token and namespace: {@code api().get("/v1/metrics").send().json()}. */
    public HttpApi api() {
        return api;
    }

    public RaftStatus status() {
        return new RaftStatus(api);
    }

    public NomadAcl acl() {
        return new NomadAcl(api);
    }

    public NomadAgent agent() {
        return new NomadAgent(api);
    }

    public NomadOperator operator() {
        return new NomadOperator(api);
    }

    public Jobs jobs() {
        return new Jobs(api);
    }

    public Allocations allocations() {
        return new Allocations(api);
    }

    public Deployments deployments() {
        return new Deployments(api);
    }

    public Evaluations evaluations() {
        return new Evaluations(api);
    }

    public Nodes nodes() {
        return new Nodes(api);
    }

    public NodePools nodePools() {
        return new NodePools(api);
    }

    public HostVolumes hostVolumes() {
        return new HostVolumes(api);
    }

    public Namespaces namespaces() {
        return new Namespaces(api);
    }

    public Variables variables() {
        return new Variables(api);
    }

    public Services services() {
        return new Services(api);
    }

    public Events events() {
        return new Events(api);
    }

    /**
     * Starts a garbage collection: the servers delete dead jobs, evaluations, allocations, deployments and nodes. Returns before
     * that is done.
     */
    public void collectGarbage() {
        api.put("/v1/system/gc").send();
    }
}
