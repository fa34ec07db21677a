package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Optional;

/**
 * An existing cluster, complete or not, as found by its labels.
 *
 * @param topology as it was launched, or when its nodes last changed; empty if unknown, as after a launch that was killed early
 * @param machines the existing machines, up or not, in node order
 * @param complete whether its launch was finished
 */
public record ProvisionedCluster(
        String name, Optional<Topology> topology, Optional<Lease> lease, List<Machine> machines, boolean complete) {
    public ProvisionedCluster {
        requireNonNull(name, "name");
        requireNonNull(topology, "topology");
        requireNonNull(lease, "lease");
        machines = List.copyOf(machines);
    }

    /** Whether its launch was finished and all its machines are off, as after {@code nonet stop} or a reboot. Asks the machines. */
    public boolean isStopped() {
        return complete && !machines.isEmpty() && machines.stream().noneMatch(Machine::isUp);
    }

    /**
     * The topology with the versions that the nodes run now, after upgrades; empty if {@link #topology} is.
     *
     * @throws EnvironmentUnusableException if the record of upgrades cannot be read
     */
    public Optional<Topology> current() {
        return topology.map(launched -> lease.map(
                        held -> new ClusterDirectory(held.directory().toAbsolutePath()).current(launched))
                .orElse(launched));
    }
}
