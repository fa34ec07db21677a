package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Creates and removes the machines of clusters, on a container engine or in a cloud. Finds existing clusters by their labels, from any
 * process. Thread-safe.
 */
public interface Provisioner {
    Place place();

    /** Builds what machines of this topology need, unless it exists. By default they need nothing. */
    default void prepare(Topology topology, Consumer<String> progress) {}

    /**
     * Checks that the cluster can be launched here, then reserves its name and network.
     *
     * @return the address of each node
     * @throws EnvironmentUnusableException if something is missing or in use; nothing stays reserved then
     */
    Addresses reserve(Topology topology, Lease lease);

    /**
     * Cancels a {@link #reserve} or {@link #launch} in progress, from another thread: the call fails soon, and a reservation leaves
     * nothing behind. Does nothing if neither takes long with this provider.
     */
    default void giveUp() {}

    /**
     * Creates the machines of a reserved cluster and starts them, each with its files in place.
     *
     * @param files returns the files that a node needs before it starts; called from several threads
     * @param started called for each machine that has started
     * @return the machines in the topology's node order
     * @throws EnvironmentUnusableException if a machine cannot be created; the others stay until {@link #destroy}
     */
    List<Machine> launch(
            Topology topology,
            Addresses addresses,
            Lease lease,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started);

    /** Creates and removes single machines of running clusters; empty if this provider cannot. */
    default Optional<NodeProvisioner> nodes() {
        return Optional.empty();
    }

    /** Marks a cluster as complete, so that {@code nonet sweep} does not take it for an interrupted launch. */
    void complete(String cluster);

    /** Marks a cluster as one that stays when the process that launched it ends, so that it is never one of the {@link #leftovers}. */
    default void keep(String cluster) {}

    /** What killed commands and tests have left, and nobody can want: nothing that is in use, or was {@linkplain #keep kept}. */
    default List<Leftover> leftovers(Path workingDirectory) {
        return List.of();
    }

    /**
     * Something that a killed process has left.
     *
     * @param what such as {@code cluster nonet}
     * @param removal throws an {@code EnvironmentUnusableException} if it fails
     */
    record Leftover(String what, Runnable removal) {}

    /** The cluster of this name, complete or not; empty if there is none. */
    Optional<ProvisionedCluster> find(String cluster);

    /** The provider's region of a cluster, such as {@code sgp1}; empty if it has none. */
    default Optional<String> region(String cluster) {
        return Optional.empty();
    }

    /** About how many US dollars a cluster has cost until then; empty if it costs nothing, or does not exist. */
    default Optional<BigDecimal> cost(String cluster, Instant until) {
        return Optional.empty();
    }

    /** All clusters, complete or not, ordered by name. */
    List<ProvisionedCluster> list();

    /**
     * Removes a cluster with all its machines, volumes, networks and cgroups. Returns once they are gone.
     *
     * @return the number of removed resources
     * @throws EnvironmentUnusableException if something could not be removed; the message names it
     */
    int destroy(String cluster);

    /**
     * Has the agents' programs check the files of a topology that is {@linkplain io.nonet.topology.Topology.Builder#like like yours}.
     *
     * @return a sentence for each value that only the default version may refuse; none if this provisioner has checked the same before, or cannot
     * @throws io.nonet.topology.TopologyException if an agent would not start with them
     * @throws EnvironmentUnusableException if an image is missing
     */
    default List<String> validateOnce(Topology topology) {
        return List.of();
    }
}
