package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.stream.Stream;

/** The names of a cluster's ACL tokens, under which their secrets are kept. */
public final class TokenNames {
    /** Of Consul: answers the DNS queries of tasks. */
    static final String DNS = "dns";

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

    /** All tokens of a cluster; none without ACLs. */
    public static List<String> all(Topology topology) {
        return Stream.concat(
                        topology.agents().stream()
                                .filter(agent -> topology.acl())
                                .map(TokenNames::operator),
                        Components.consulTokens(topology).keySet().stream())
                .toList();
    }
}
