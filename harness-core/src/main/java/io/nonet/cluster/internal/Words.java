package io.nonet.cluster.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.Collection;
import java.util.stream.Collectors;

/** How messages name a cluster's versions and nodes. */
public final class Words {
    private Words() {}

    /** Returns a text such as {@code Consul 1.14.3 and Nomad 1.4.3, nomad-server=1.6.1}. */
    public static String versions(Topology topology) {
        return topology.agents().stream()
                .map(agent -> agent.title() + " " + topology.versionsOf(agent))
                .collect(Collectors.joining(" and "));
    }

    public static String names(Collection<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
    }
}
