package io.nonet.junit;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeReset;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.reset.VolumeReset;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** A cluster as it was after its launch, before any test. The {@link ClusterReset} of a shared cluster leads back to it. */
record LaunchState(
        Topology topology,
        AgentListings listings,
        Optional<ConsulSnapshot> consul,
        NodeReset nodes,
        VolumeReset volumes) {
    /** The readiness check writes it. */
    static final String READINESS_KEY = "nonet/ready";

    /** The slowest case: autopilot gives a removed server its vote back after it was healthy for 10 s, and may notice that 12 s late. */
    static final Duration RESET_LIMIT = Duration.ofMinutes(1);

    /** A busy host may cause an election at any time, so it tries again. */
    static LaunchState of(Cluster cluster, Machines machines) {
        return Waiting.await("the state of the new cluster " + cluster.name())
                .atMost(RESET_LIMIT)
                .ignoreExceptionsMatching(e -> e instanceof ClientException call && !call.isIncompleteAnswer())
                .until(() -> read(cluster, machines), _ -> true);
    }

    private static LaunchState read(Cluster cluster, Machines machines) {
        Supplier<NodeReset> nodes = Parallel.begin(() -> NodeReset.ofNew(cluster, machines));
        Supplier<VolumeReset> volumes = Parallel.begin(() -> VolumeReset.ofNew(cluster, machines));
        deleteReadinessKey(cluster);
        Supplier<Optional<ConsulSnapshot>> consul = Parallel.begin(
                () -> cluster.topology().hasConsul() ? Optional.of(ConsulSnapshot.of(cluster)) : Optional.empty());
        return new LaunchState(cluster.topology(), AgentListings.of(cluster), consul.get(), nodes.get(), volumes.get());
    }

    /**
     * Restores Consul's store and the machines' files, once no job is left. Returns the settings in files that still differ.
     */
    List<String> restoreData(Cluster cluster, Machines machines) {
        if (!cluster.topology().nodes().equals(topology.nodes())) {
            // Another process has changed them, such as a command that the test has run.
            return List.of("its nodes");
        }
        List<String> changed = new CopyOnWriteArrayList<>();
        Parallel.run(List.of(() -> consul.ifPresent(snapshot -> snapshot.restore(cluster)), () -> {
            changed.addAll(nodes.run(machines));
            volumes.run(machines);
        }));
        return changed;
    }

    /** The readiness check writes a key, which no test expects. */
    static void deleteReadinessKey(Cluster cluster) {
        if (cluster.topology().hasConsul()) {
            cluster.consul().kv().delete(READINESS_KEY);
        }
    }
}
