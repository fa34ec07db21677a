package io.nonet.scenarios;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;

/** Topologies that launch faster than nine nodes. */
public final class SmallTopology {
    /** It names its versions, since its tests are about what those do. */
    public static final Topology WITH_TWO_CLIENTS = Topology.builder()
            .versions(Versions.DEFAULT)
            .consulServers(1)
            .nomadServers(1)
            .nomadClients(2)
            .build();

    /** Nomad loses a client within some seconds. */
    public static final ConfigurationFile QUICK_HEARTBEATS =
            ConfigurationFile.of(Agent.NOMAD, "quick.hcl", """
            server {
              min_heartbeat_ttl      = "2s"
              heartbeat_grace        = "3s"
              failover_heartbeat_ttl = "10s"
            }
            """, Role.NOMAD_SERVER);

    static final Topology WITHOUT_CLIENTS =
            Topology.builder().consulServers(1).nomadServers(1).nomadClients(0).build();

    private SmallTopology() {}
}
