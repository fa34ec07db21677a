package io.nonet.cluster.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;

/**
 * A job's verdict depends on whether the user has named the version of Nomad, since a default version only stands in for a current one.
 * {@link Topology#equals} ignores that, so whoever compares topologies to share or describe a cluster uses these methods.
 */
public final class NamedVersions {
    private NamedVersions() {}

    /** Whether both topologies name their version of Nomad, or neither does. */
    public static boolean agree(Topology one, Topology other) {
        return one.namesVersion(Agent.NOMAD) == other.namesVersion(Agent.NOMAD);
    }

    /** The same topology with each version named, so that it keeps them when the defaults change. */
    public static Topology pinned(Topology topology) {
        return topology.withVersions(topology.versions());
    }
}
