package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.ComponentNames;
import java.util.List;

/** Configures a node's Consul agent in client mode. */
final class ConsulClientAgent extends ConsulComponent {
    @Override
    public String name() {
        return ComponentNames.CONSUL_CLIENT;
    }

    @Override
    public List<String> certificateNames(Topology topology, NodeSpec node) {
        return List.of("client." + topology.datacenter() + ".consul");
    }
}
