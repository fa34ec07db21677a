package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.PartialProvisioner;
import io.nonet.cluster.testing.SilentLaunch;
import io.nonet.observe.Timeline;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of {@code nonet up} after a reboot, on a full disk, and beside {@code nonet down}. */
class KeptClusterTest {
    private static final Topology SINGLE = Topology.builder()
            .name("kept")
            .layout(Layout.SINGLE)
            .subnet(Subnet.parse("10.64.0.0/24"))
            .build();

    @TempDir
    private Path folder;

    private final Engine engine = new Engine();

    @Test
    void aStoppedClusterLeadsToStartAlsoWithAFaultFromBeforeTheReboot() {
        recordFault("process");

        assertThatThrownBy(() -> launcher().attach(cluster("run", false), Timeline.start(Clock.systemUTC())))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("nonet start --name kept")
                .hasMessageNotContaining("nonet down");
    }

    @Test
    void aClusterWhoseOnlyMachineHasLostItsPowerIsNotStopped() {
        recordFault("machine");

        assertThatCode(() -> launcher().requireNotStopped(cluster("run", false)))
                .doesNotThrowAnyException();
    }

    @Test
    void aRenewalThatCannotWriteTheKeyIsStillDue() throws IOException {
        Files.createDirectories(
                Path.of(directory().key() + ClusterDirectory.NEXT).resolve("in the way"));

        assertThatThrownBy(() -> launcher().renew(cluster("run", false)))
                .isInstanceOf(EnvironmentUnusableException.class);
        assertThat(directory().expires()).isEmpty();
    }

    @Test
    void aWaitEndsOnceItsClusterIsRemoved() {
        engine.holds = Optional.of(cluster("run", true));

        assertThatThrownBy(() -> new RemovalWatch(engine, "kept", "run").during(() -> {
                    engine.holds = Optional.empty();
                    Waiting.await("a leader").atMost(Duration.ofMinutes(1)).until(() -> false);
                }))
                .hasMessageContaining("kept was removed")
                .cause()
                .hasMessageContaining("interrupted");
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void aFailureOnAClusterThatIsThereStaysWhatItIs() {
        engine.holds = Optional.of(cluster("run", true));
        MachineException failure = new MachineException("node-0", "is slow");

        assertThatThrownBy(() -> new RemovalWatch(engine, "kept", "run").during((Runnable) () -> {
                    throw failure;
                }))
                .isSameAs(failure);
    }

    @Test
    void aLaunchWhoseClusterWasRemovedLeavesTheNextOneOfItsName() {
        recordFault("process");
        engine.holds = Optional.of(cluster("next", true));

        assertThatThrownBy(() -> SilentLaunch.launch(
                        launcher(),
                        SINGLE,
                        LaunchRequest.Purpose.KEPT,
                        Duration.ofMinutes(1),
                        Timeline.start(Clock.systemUTC())))
                .hasMessageContaining("kept was removed");
        assertThat(engine.holds).isPresent();
        assertThat(directory().faults()).exists();
    }

    private ExistingClusters launcher() {
        return new ExistingClusters(engine, Clock.systemUTC(), folder);
    }

    private ClusterDirectory directory() {
        return ClusterDirectory.of(folder, "kept");
    }

    private void recordFault(String type) {
        String faults = "[{\"id\": \"f1\", \"fault\": {\"type\": \"%s\", \"node\": \"node-0\"}}]".formatted(type);
        directory().write(directory().faults(), faults.getBytes(UTF_8));
    }

    private ProvisionedCluster cluster(String run, boolean isUp) {
        Lease lease =
                new Lease(run, Owner.current(), true, Instant.EPOCH, directory().path());
        Machine machine = new PoweredMachine(SINGLE.nodes().getFirst(), isUp);
        return new ProvisionedCluster("kept", Optional.of(SINGLE), Optional.of(lease), List.of(machine), true);
    }

    private record PoweredMachine(NodeSpec node, boolean isUp) implements PartialMachine {
        @Override
        public void powerOff() {}

        @Override
        public void write(List<MachineFile> files) {}
    }

    /** Has at most one cluster, and loses the machines of each launch. */
    private static final class Engine implements PartialProvisioner {
        volatile Optional<ProvisionedCluster> holds = Optional.empty();

        @Override
        public Place place() {
            return new Place("docker", Set.of());
        }

        @Override
        public Addresses reserve(Topology topology, Lease lease) {
            return Addresses.assign(topology, topology.subnet().orElseThrow());
        }

        @Override
        public List<Machine> launch(
                Topology topology,
                Addresses addresses,
                Lease lease,
                Function<NodeSpec, List<MachineFile>> files,
                Consumer<NodeSpec> started) {
            throw new MachineException("node-0", "no such container");
        }

        @Override
        public Optional<ProvisionedCluster> find(String cluster) {
            return holds;
        }

        @Override
        public int destroy(String cluster) {
            holds = Optional.empty();
            return 1;
        }
    }
}
