package io.nonet.cluster.testing;

import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.pki.internal.SecretsIssuer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A running cluster of nine nodes, on machines that a test provides. */
public final class StandingCluster {
    private static final Topology TOPOLOGY = Topology.nineNodes();
    private static final ClusterSecrets SECRETS = new SecretsIssuer(
                    TOPOLOGY, ClusterSecrets.DEFAULT_LIFETIME, Clock.systemUTC())
            .issue(Addresses.assign(TOPOLOGY, Subnet.parse("10.64.0.0/24")));

    private StandingCluster() {}

    /**
     * Connects to the cluster.
     *
     * @param folder for the operator's certificate
     * @param machines creates the machine of a node
     */
    public static RunningCluster of(Path folder, Function<NodeSpec, Machine> machines) {
        return of(folder, machines, System::nanoTime);
    }

    /** The same, with a clock for the timeline. */
    public static RunningCluster of(Path folder, Function<NodeSpec, Machine> machines, LongSupplier nanos) {
        return of(TOPOLOGY, folder, machines, nanos);
    }

    /** The same, with other settings or versions for the nine nodes. */
    public static RunningCluster of(
            Topology topology, Path folder, Function<NodeSpec, Machine> machines, LongSupplier nanos) {
        ClusterDirectory.of(folder, TOPOLOGY.name()).write(new Access(SECRETS.caCertificatePem(), SECRETS.operator()));
        return new ExistingClusters(new Found(topology, machines), Clock.systemUTC(), folder)
                .attach(TOPOLOGY.name(), new Timeline(Clock.systemUTC(), nanos));
    }

    /** The certificates of its nodes. */
    public static ClusterSecrets secrets() {
        return SECRETS;
    }

    /** Finds only this cluster. */
    private record Found(Topology topology, Function<NodeSpec, Machine> machines) implements PartialProvisioner {
        @Override
        public Optional<ProvisionedCluster> find(String cluster) {
            return Optional.of(new ProvisionedCluster(
                    cluster,
                    Optional.of(topology),
                    Optional.empty(),
                    topology.nodes().stream().map(machines).toList(),
                    true));
        }
    }
}
