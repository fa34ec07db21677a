package io.nonet.cluster;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A supervised service of a machine; runit knows it by {@link #label()}. */
public enum Service {
    /** The node's packet filter rules and its Toxiproxy. */
    LINK,
    /** The Consul agent, on every node of a cluster with Consul. */
    CONSUL,
    /** The Nomad agent, on Nomad servers and clients. */
    NOMAD,
    /** The node's own Docker engine, on Nomad clients with the docker driver. */
    DOCKERD,
    /** The Vault server, on one node of a cluster with Vault. */
    VAULT;

    /** The name of the service's folder under {@code /etc/service} and of its log folder. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Service of(Agent agent) {
        return valueOf(agent.name());
    }

    /** Returns the services that a node runs. The machine does not start the others. */
    public static List<Service> of(Topology topology, NodeSpec node) {
        List<String> labels = Components.services(topology, node);
        return Arrays.stream(values())
                .filter(service -> labels.contains(service.label()))
                .toList();
    }
}
