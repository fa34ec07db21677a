package io.nonet.cluster.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.PartialProvisioner;
import io.nonet.cluster.testing.SilentLaunch;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterLauncherTest {

    @TempDir
    private Path folder;

    private final TestingProvisioner provisioner = new TestingProvisioner();

    @Test
    void removesTheNetworkIfTheDiskIsFullAfterItWasCreated() {
        Timeline timeline = Timeline.start(Clock.systemUTC());
        UncheckedIOException full =
                new UncheckedIOException(new FileSystemException("run.json", null, "no space left"));
        timeline.addListener(seen -> {
            throw full;
        });
        ExistingClusters launcher = new ExistingClusters(provisioner, Clock.systemUTC(), folder);

        assertThatThrownBy(() -> SilentLaunch.launch(
                        launcher, Topology.nineNodes(), LaunchRequest.Purpose.KEPT, Duration.ofMinutes(1), timeline))
                .isSameAs(full);
        assertThat(provisioner.destroyed).containsExactly("nonet");
    }

    @Test
    void removesAndMentionsLeftoversAndGoesOnIfOneCannotBeRemoved() {
        provisioner.leftovers.add(new Provisioner.Leftover("cluster stuck", () -> {
            throw new EnvironmentUnusableException("It is in use.", "Look.");
        }));
        provisioner.leftovers.add(new Provisioner.Leftover("cluster killed", () -> provisioner.destroy("killed")));
        ExistingClusters launcher = new ExistingClusters(provisioner, Clock.systemUTC(), folder);
        List<String> told = new ArrayList<>();

        launcher.removeLeftovers(told::add);
        assertThat(told)
                .satisfiesExactly(
                        line -> assertThat(line).contains("stuck", "in use"),
                        line -> assertThat(line).contains("cluster killed"));

        provisioner.destroyed.clear();
        assertThatThrownBy(() -> SilentLaunch.launch(
                        launcher,
                        Topology.nineNodes(),
                        LaunchRequest.Purpose.KEPT,
                        Duration.ofMinutes(1),
                        Timeline.start(Clock.systemUTC())))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThat(provisioner.destroyed).containsExactly("killed", "nonet");
    }

    /** A copy of the folder, or a restored backup, has files of any age. */
    @Test
    void theVersionsAfterAnUpgradeCountWhicheverFileIsNewer() throws IOException {
        ClusterDirectory directory = ClusterDirectory.of(folder, "old");
        Topology launched = Topology.nineNodes();
        directory.writeVersions(launched.withVersion(Agent.NOMAD, "1.7.7"));
        Files.writeString(directory.ca(), "newer");
        Files.setLastModifiedTime(directory.ca(), FileTime.from(Instant.now().plusSeconds(1)));

        assertThat(directory.current(launched).versions().nomad()).isEqualTo("1.7.7");
    }

    @Test
    void renewsExpiredCertificates() {
        Topology topology = Topology.builder()
                .name("old")
                .subnet(Subnet.parse("10.64.0.0/24"))
                .build();
        ClusterDirectory directory = ClusterDirectory.of(folder, "old");
        Instant ended = Instant.parse("2020-01-04T00:00:00Z");
        Lease lease = new Lease("run", Owner.current(), true, ended, directory.path());
        List<String> written = Collections.synchronizedList(new ArrayList<>());
        List<Machine> machines = topology.nodes().stream()
                .<Machine>map(node -> new RecordingMachine(node, written))
                .toList();

        ExistingClusters launcher = new ExistingClusters(provisioner, Clock.systemUTC(), folder);
        assertThat(lease.renewed()).isEqualTo(lease);
        directory.writeVersions(topology.withVersion(Agent.NOMAD, "1.7.7"));
        launcher.renew(new ProvisionedCluster("old", Optional.of(topology), Optional.of(lease), machines, true));

        assertThat(lease.renewed().expires()).isAfter(Instant.now());
        assertThat(directory.current(topology).versions().nomad()).isEqualTo("1.7.7");
        assertThat(written)
                .contains(
                        "consul-0 off", "consul-0 /etc/nonet/tls/node-key.pem", "nomad-client-2 /etc/nonet/tls/ca.pem")
                .hasSize(topology.nodes().size() * 4);
    }

    /** Records when it is powered off and which files are written. */
    private record RecordingMachine(NodeSpec node, List<String> written) implements PartialMachine {
        @Override
        public void powerOff() {
            written.add(node.name() + " off");
        }

        @Override
        public void write(List<MachineFile> files) {
            files.forEach(file -> written.add(node.name() + " " + file.path()));
        }
    }

    /** A provisioner that can only reserve and destroy. */
    private static final class TestingProvisioner implements PartialProvisioner {
        final List<String> destroyed = new ArrayList<>();
        final List<Leftover> leftovers = new ArrayList<>();

        @Override
        public List<Leftover> leftovers(Path workingDirectory) {
            return leftovers;
        }

        @Override
        public Addresses reserve(Topology topology, Lease lease) {
            return Addresses.assign(topology, Subnet.parse("10.64.0.0/24"));
        }

        @Override
        public int destroy(String cluster) {
            destroyed.add(cluster);
            return 1;
        }
    }
}
