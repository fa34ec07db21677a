package io.nonet.topology.pki.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.Components;
import io.nonet.topology.pki.Identity;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Creates the secrets of one cluster in two steps, so that most of the work is done while the network is being created.
 *
 * <p>The constructor creates what needs no addresses; {@link #issue} creates the nodes' certificates.
 */
public final class SecretsIssuer {
    private static final int GOSSIP_KEY_BYTES = 32;

    private final Topology topology;
    private final Instant now;
    private final Duration lifetime;
    private volatile Authority authority;
    private final Identity operator;
    private final String consulGossipKey = newGossipKey();
    private final String nomadGossipKey = newGossipKey();

    /**
     * Creates the certificate authority, the operator's certificate and the gossip keys.
     *
     * @param lifetime how long from now all certificates are valid, at most ten years
     * @throws TopologyException if the lifetime is out of range
     */
    public SecretsIssuer(Topology topology, Duration lifetime, Clock clock) {
        this.topology = requireNonNull(topology, "topology");
        this.now = clock.instant();
        this.lifetime = lifetime;
        this.authority = new Authority(topology, now, lifetime);
        this.operator = authority.issueToOperator(topology, now, lifetime);
    }

    /** The one that has signed the last certificates. */
    public Authority authority() {
        return authority;
    }

    /**
     * Creates a certificate and key for every node, and the ACL tokens; each call gives new ones.
     *
     * @throws TopologyException if a node has no address
     */
    public ClusterSecrets issue(Addresses addresses) {
        authority = new Authority(authority, addresses.subnet(), now, lifetime);
        Map<String, Identity> byNode = new LinkedHashMap<>();
        for (NodeSpec node : topology.nodes()) {
            byNode.put(node.name(), authority.issue(topology, node, addresses.of(node), now, lifetime));
        }
        Map<String, String> tokens = new LinkedHashMap<>();
        Components.tokenNames(topology)
                .forEach(name -> tokens.put(name, UUID.randomUUID().toString()));
        return new ClusterSecrets(
                authority.certificatePem(), byNode, operator, consulGossipKey, nomadGossipKey, tokens);
    }

    /** 32 random bytes in Base64, as both agents take them. */
    public static String newGossipKey() {
        byte[] key = new byte[GOSSIP_KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }
}
