package io.nonet.junit;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.testing.PartialProvisioner;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.util.ArrayList;
import java.util.List;

/** A provisioner that refuses all clusters and records their names. */
final class TestingProvisioner implements PartialProvisioner {
    final List<String> reserved = new ArrayList<>();

    @Override
    public Addresses reserve(Topology topology, Lease lease) {
        reserved.add(topology.name());
        throw new EnvironmentUnusableException("There is no room.", "Make some.");
    }

    @Override
    public int destroy(String cluster) {
        return 0;
    }
}
