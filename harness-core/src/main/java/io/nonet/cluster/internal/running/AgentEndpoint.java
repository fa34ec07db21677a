package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Endpoint;
import io.nonet.cluster.internal.BrowserCertificate;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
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

/** Gives a user's own client the address and the credentials of one agent. */
final class AgentEndpoint implements Endpoint {
    /** Java's usual one. It is no secret: the key is beside the stores, without a password. */
    private static final String STORE_PASSWORD = "changeit";

    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final ClusterCredentials credentials;
    private final DnsEndpoints dns;
    private final NodeSpec node;
    private final Agent agent;
    private final URI uri;

    AgentEndpoint(
            Cluster cluster,
            ClusterDirectory directory,
            Machines machines,
            ClusterCredentials credentials,
            DnsEndpoints dns,
            NodeSpec node,
            Agent agent) {
        this.cluster = cluster;
        this.directory = directory;
        this.credentials = credentials;
        this.dns = dns;
        this.node = node;
        this.agent = agent;
        this.uri = machines.of(node).url(agent);
    }

    @Override
    public NodeSpec node() {
        return node;
    }

    @Override
    public Agent agent() {
        return agent;
    }

    @Override
    public URI uri() {
        return uri;
    }

    @Override
    public String host() {
        return requireNonNull(uri.getHost());
    }

    @Override
    public int port() {
        return uri.getPort();
    }

    @Override
    public InetSocketAddress dns() {
        if (agent != Agent.CONSUL) {
            throw new IllegalStateException(this + " has no DNS; use cluster.consulEndpoint");
        }
        return dns.of(node);
    }

    @Override
    public Optional<String> token() {
        return credentials.operatorToken(agent);
    }

    @Override
    public SSLContext sslContext() {
        return credentials.tls().sslContext();
    }

    @Override
    public X509KeyManager keyManager() {
        return credentials.tls().keyManager();
    }

    @Override
    public X509TrustManager trustManager() {
        return credentials.tls().trustManager();
    }

    @Override
    public Path caFile() {
        return directory.ca();
    }

    @Override
    public Path certificateFile() {
        return directory.certificate();
    }

    @Override
    public Path keyFile() {
        return directory.key();
    }

    @Override
    public Path keyStore() {
        return write(
                directory.keyStore(),
                BrowserCertificate.of(cluster.name(), directory.read(), STORE_PASSWORD)
                        .file());
    }

    @Override
    public Path trustStore() {
        return write(
                directory.trustStore(),
                Pkcs12.trusting(directory.read().caCertificatePem(), STORE_PASSWORD.toCharArray()));
    }

    @Override
    public String storePassword() {
        return STORE_PASSWORD;
    }

    private Path write(Path file, byte[] store) {
        synchronized (AgentEndpoint.class) {
            directory.write(file, store);
        }
        return file;
    }

    @Override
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
