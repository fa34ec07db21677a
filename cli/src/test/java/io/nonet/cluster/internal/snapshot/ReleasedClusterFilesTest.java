package io.nonet.cluster.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.ProcessFault;
import io.nonet.cli.TestingMachine;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.internal.Components;
import io.nonet.topology.names.internal.VersionNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nonet must still read the folder of a cluster that the third release launched with ACLs, and its snapshots. The cluster is gone, so its
 * keys and tokens give access to nothing. This test is in the package of the readers, which are not public.
 */
class ReleasedClusterFilesTest {
    private static final Path THIRD = Path.of("src/test/resources/released/third");
    private static final Path CLUSTER = THIRD.resolve("cluster");
    private static final Path SNAPSHOTS = THIRD.resolve("snapshots");

    private RunningCluster cluster;

    @BeforeEach
    void copyTheFolder(@TempDir Path folder) throws IOException {
        cluster = StandingCluster.of(folder, node -> new TestingMachine(node, "10.83.7.10", 1000, false));
        try (Stream<Path> files = Files.walk(CLUSTER)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = cluster.directory().path().resolve(CLUSTER.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.write(copy, Files.readAllBytes(file));
            }
        }
    }

    @Test
    void readsKeysTokensAndFaults() throws IOException {
        ClusterDirectory directory = cluster.directory();
        Topology topology = TopologyFile.parse("launched.yaml", Files.readString(THIRD.resolve("launched.yaml")));
        List<String> tokens = Components.tokenNames(topology);

        assertThat(directory.read().operator().privateKeyPem()).isEqualTo(released("operator-key.pem"));
        assertThat(directory.readAuthority().orElseThrow().certificatePem()).isEqualTo(released("ca.pem"));
        assertThat(directory.readGossipKey(Agent.CONSUL)).contains(released("consul-gossip.key"));
        assertThat(directory.readGossipKey(Agent.NOMAD)).contains(released("nomad-gossip.key"));
        assertThat(directory.readTokens(tokens))
                .hasSize(7)
                .containsEntry("operator-nomad", released("tokens/operator-nomad"));
        assertThat(Chaos.on(cluster).active())
                .extracting(ActiveFault::fault)
                .containsExactly(new ProcessFault("pi-98", Service.NOMAD, ProcessFault.Action.PAUSE));
    }

    @Test
    void removesAllFilesOfTheFolder() {
        cluster.directory().delete();

        assertThat(cluster.directory().path()).doesNotExist();
    }

    @Test
    void readsSnapshotsAndKnowsThemAsTheClustersOwn() {
        Set<String> ids = new NomadRestore(cluster, Optional.of(SNAPSHOTS.resolve(SnapshotFile.KEYSTORE))).ids();

        SnapshotFile consul = SnapshotFile.read(ClusterSnapshots.file(SNAPSHOTS, Agent.CONSUL), ids);
        SnapshotFile nomad = SnapshotFile.read(ClusterSnapshots.file(SNAPSHOTS, Agent.NOMAD), ids);

        assertThat(consul.agent()).isEqualTo(Agent.CONSUL);
        assertThat(consul.version()).contains(VersionNumber.of("1.14.3"));
        assertThat(nomad.agent()).isEqualTo(Agent.NOMAD);
        assertThat(nomad.version()).contains(VersionNumber.of("1.6.3"));
        assertThat(nomad.mentioned())
                .contains("469c7fd4-6f4e-293d-8d08-dc049a02d183")
                .containsAnyElementsOf(cluster.directory().readSavedIds());
    }

    private static String released(String file) throws IOException {
        return Files.readString(CLUSTER.resolve(file));
    }
}
