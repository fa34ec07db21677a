package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;

/** The names of a cluster's ACL tokens, under which their secrets are kept. */
public final class TokenNames {
    /** This Consul token answers the DNS queries of tasks. */
    static final String DNS = "dns";

    /** Consul has this token from the start, and its secret is public. */
    public static final String ANONYMOUS = "anonymous";

    /** The operator's root token in Vault. */
    public static final String VAULT_OPERATOR = "operator-vault";

    /** This Vault token lets Nomad's servers create tokens for tasks. */
    public static final String NOMAD_IN_VAULT = "nomad-in-vault";

    private TokenNames() {}

    /** The operator's token for Consul or Nomad, which may do everything. */
    public static String operator(Agent agent) {
        return "operator-" + agent.label();
    }

    /** The Consul token of an agent on a node. */
    public static String of(Agent agent, NodeSpec node) {
        return agent.label() + "-on-" + node.name();
    }

    /** The description of a Consul token, and the name of its policy. */
    public static String inConsul(String name) {
        return "nonet-" + name;
    }
}
