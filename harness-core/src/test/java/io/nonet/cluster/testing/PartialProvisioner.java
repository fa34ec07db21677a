package io.nonet.cluster.testing;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** A provisioner for tests, which override the methods that they need. It has no clusters and cannot create any. */
public interface PartialProvisioner extends Provisioner {
    @Override
    default Place place() {
        return new Place("here", Set.of());
    }

    @Override
    default Addresses reserve(Topology topology, Lease lease) {
        throw new UnsupportedOperationException();
    }

    @Override
    default List<Machine> launch(
            Topology topology,
            Addresses addresses,
            Lease lease,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void complete(String cluster) {
        throw new UnsupportedOperationException();
    }

    @Override
    default Optional<ProvisionedCluster> find(String cluster) {
        return Optional.empty();
    }

    @Override
    default List<ProvisionedCluster> list() {
        return List.of();
    }

    @Override
    default int destroy(String cluster) {
        throw new UnsupportedOperationException();
    }
}
