package io.nonet.topology.pki.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import io.nonet.topology.pki.Identity;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The certificates and keys of one cluster.
 *
 * @param caCertificatePem the CA certificate, PEM; {@link SecretsIssuer#authority} has its key
 * @param byNode certificate and key by node name, in the order of the nodes
 * @param operator certificate and key for commands and tests that talk to the cluster
 * @param consulGossipKey 32 random bytes, Base64
 * @param nomadGossipKey likewise
 * @param tokens the secrets of the ACL tokens, by name; empty without ACLs
 */
public record ClusterSecrets(
        String caCertificatePem,
        Map<String, Identity> byNode,
        Identity operator,
        String consulGossipKey,
        String nomadGossipKey,
        Map<String, String> tokens) {

    /** The default lifetime of certificates: enough for a run over a long weekend, short in case a key leaks. */
    public static final Duration DEFAULT_LIFETIME = Duration.ofDays(3);

    public ClusterSecrets {
        requireNonNull(caCertificatePem, "caCertificatePem");
        byNode = Collections.unmodifiableMap(new LinkedHashMap<>(byNode));
        requireNonNull(operator, "operator");
        requireNonNull(consulGossipKey, "consulGossipKey");
        requireNonNull(nomadGossipKey, "nomadGossipKey");
        tokens = Map.copyOf(tokens);
    }

    /**
     * The certificate and key of a node.
     *
     * @throws TopologyException if there is none for this node
     */
    public Identity of(NodeSpec node) {
        Identity identity = byNode.get(node.name());
        if (identity == null) {
            String known = String.join(", ", byNode.keySet());
            throw new TopologyException("identity of a node", "one of the nodes " + known, "\"" + node.name() + "\"");
        }
        return identity;
    }

    /** Shows only the node names, so that no key ends up in a log. */
    @Override
    public String toString() {
        return "ClusterSecrets[nodes=" + byNode.keySet() + ", keys redacted]";
    }
}
