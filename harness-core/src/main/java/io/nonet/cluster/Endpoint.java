package io.nonet.cluster;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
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
public interface Endpoint {
    NodeSpec node();

    Agent agent();

    /** Returns the agent's address, such as {@code https://127.0.0.1:21040}. */
    URI uri();

    String host();

    int port();

    /**
     * Where this Consul agent answers DNS queries, over UDP and TCP. The port is this process's, and stays until the cluster is closed. The
     * addresses in the answers are those of the cluster's own network.
     *
     * <p>A query gets no response while the agent is cut off, killed or without power, and {@code Chaos.slowDown} does not delay it. With ACLs,
     * ask the agent of a Nomad client, since only those have a token for DNS.
     *
     * @throws IllegalStateException if it is an agent of Nomad
     */
    InetSocketAddress dns();

    /** The operator's ACL token, which may do everything; empty without ACLs. */
    Optional<String> token();

    /** Presents the operator's certificate, and trusts only this cluster. */
    SSLContext sslContext();

    X509KeyManager keyManager();

    X509TrustManager trustManager();

    /** The CA's certificate in PEM. */
    Path caFile();

    /** The client's certificate in PEM. */
    Path certificateFile();

    /** The client's key in PEM, as PKCS#8 without a password. */
    Path keyFile();

    /** Writes the client's certificate and key as PKCS#12, and returns the file. */
    Path keyStore();

    /** Writes the CA's certificate as PKCS#12, and returns the file. Java also opens it as the type JKS. */
    Path trustStore();

    /** The password of both stores, and of the key. */
    String storePassword();

    /**
     * The properties that connect Spring Cloud Consul to this agent, for discovery and configuration.
     *
     * @throws IllegalStateException if it is an agent of Nomad
     */
    Map<String, String> springProperties();
}
