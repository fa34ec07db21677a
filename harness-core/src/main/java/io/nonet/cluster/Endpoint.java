package io.nonet.cluster;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.BrowserCertificate;
import io.nonet.cluster.internal.ClusterCredentials;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.pki.internal.Pkcs12;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * All that a client of your own needs to call one agent: its address, the operator's certificate for mutual TLS in several forms, and the
 * token.
 *
 * <pre>{@code
 * Endpoint agent = cluster.consulEndpoint("nomad-client-0");
 * HttpClient http = HttpClient.newBuilder().sslContext(agent.sslContext()).build();
 * }</pre>
 *
 * <p>The address stays through all faults and operations. The context, the managers and the PEM files follow a rotation of the
 * certificates; ask for the stores again after one. The files are removed with the cluster, and only their owner can read them. Thread-safe.
 */
public final class Endpoint {
    /** Java's usual one. It is no secret: the key is beside the stores, without a password. */
    private static final String STORE_PASSWORD = "changeit";

    private final Cluster cluster;
    private final NodeSpec node;
    private final Agent agent;
    private final URI uri;

    Endpoint(Cluster cluster, NodeSpec node, Agent agent) {
        this.cluster = cluster;
        this.node = node;
        this.agent = agent;
        this.uri = new AgentSystem(cluster, agent).url(node);
    }

    public NodeSpec node() {
        return node;
    }

    public Agent agent() {
        return agent;
    }

    /** Returns the agent's address, such as {@code https://127.0.0.1:21040}. */
    public URI uri() {
        return uri;
    }

    public String host() {
        return requireNonNull(uri.getHost());
    }

    public int port() {
        return uri.getPort();
    }

    /**
     * Where this Consul agent answers DNS queries, over UDP and TCP. The port is this process's, and stays until the cluster is closed. The
     * addresses in the answers are those of the cluster's own network.
     *
     * <p>A query gets no response while the agent is cut off, killed or without power, and {@code Chaos.slowDown} does not delay it. With ACLs,
     * ask the agent of a Nomad client, since only those have a token for DNS.
     *
     * @throws IllegalStateException if it is an agent of Nomad
     */
    public InetSocketAddress dns() {
        if (agent != Agent.CONSUL) {
            throw new IllegalStateException(this + " has no DNS; use cluster.consulEndpoint");
        }
        return ClusterParts.of(cluster).dns().of(node);
    }

    /** The operator's ACL token, which may do everything; empty without ACLs. */
    public Optional<String> token() {
        return cluster.operatorToken(agent);
    }

    /** Presents the operator's certificate, and trusts only this cluster. */
    public SSLContext sslContext() {
        return ClusterCredentials.of(cluster).tls().sslContext();
    }

    public X509KeyManager keyManager() {
        return ClusterCredentials.of(cluster).tls().keyManager();
    }

    public X509TrustManager trustManager() {
        return ClusterCredentials.of(cluster).tls().trustManager();
    }

    /** The CA's certificate in PEM. */
    public Path caFile() {
        return ClusterDirectory.of(cluster).ca();
    }

    /** The client's certificate in PEM. */
    public Path certificateFile() {
        return ClusterDirectory.of(cluster).certificate();
    }

    /** The client's key in PEM, as PKCS#8 without a password. */
    public Path keyFile() {
        return ClusterDirectory.of(cluster).key();
    }

    /** Writes the client's certificate and key as PKCS#12, and returns the file. */
    public Path keyStore() {
        return write(
                ClusterDirectory.of(cluster).keyStore(),
                BrowserCertificate.of(
                                cluster.name(), ClusterDirectory.of(cluster).read(), STORE_PASSWORD)
                        .file());
    }

    /** Writes the CA's certificate as PKCS#12, and returns the file. Java also opens it as the type JKS. */
    public Path trustStore() {
        return write(
                ClusterDirectory.of(cluster).trustStore(),
                Pkcs12.trusting(ClusterDirectory.of(cluster).read().caCertificatePem(), STORE_PASSWORD.toCharArray()));
    }

    /** The password of both stores, and of the key. */
    public String storePassword() {
        return STORE_PASSWORD;
    }

    private Path write(Path file, byte[] store) {
        synchronized (cluster) {
            ClusterDirectory.of(cluster).write(file, store);
        }
        return file;
    }

    /**
     * The properties that connect Spring Cloud Consul to this agent, for discovery and configuration.
     *
     * @throws IllegalStateException if it is an agent of Nomad
     */
    public Map<String, String> springProperties() {
        if (agent != Agent.CONSUL) {
            throw new IllegalStateException("Spring Cloud Consul cannot call " + this + "; use cluster.consulEndpoint");
        }
        Map<String, String> properties = new TreeMap<>();
        BiConsumer<String, Object> set =
                (name, value) -> properties.put("spring.cloud.consul." + name, value.toString());
        set.accept("scheme", "https");
        set.accept("host", host());
        set.accept("port", port());
        set.accept("tls.key-store-instance-type", "PKCS12");
        // Spring's "certificate" is the key store, and its "key store" is the trust store.
        set.accept("tls.certificate-path", keyStore());
        set.accept("tls.certificate-password", STORE_PASSWORD);
        set.accept("tls.key-store-path", trustStore());
        set.accept("tls.key-store-password", STORE_PASSWORD);
        token().ifPresent(token -> {
            set.accept("discovery.acl-token", token);
            set.accept("config.acl-token", token);
        });
        return Collections.unmodifiableMap(properties);
    }

    @Override
    public String toString() {
        return agent.title() + " on " + node.name() + " at " + uri;
    }
}
