package io.nonet.scenarios;

import io.nonet.topology.Topology;

/** Topologies that launch faster than nine nodes. */
public final class SmallTopology {
    public static final Topology WITH_TWO_CLIENTS =
            Topology.builder().consulServers(1).nomadServers(1).nomadClients(2).build();

    static final Topology WITHOUT_CLIENTS =
            Topology.builder().consulServers(1).nomadServers(1).nomadClients(0).build();

    private SmallTopology() {}
}
