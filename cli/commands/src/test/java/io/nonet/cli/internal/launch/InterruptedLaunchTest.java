package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.internal.launch.LaunchRequest.Purpose;
import io.nonet.cluster.testing.PartialProvisioner;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFileReader;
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
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a signal does to a launch at each of its stages, and what the user is told. */
class InterruptedLaunchTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC);
    private static final Topology TOPOLOGY = Topology.builder().name("x").build();

    private final TestingTerminal terminal = TestingTerminal.plain();
    private final HaltingProvisioner provisioner = new HaltingProvisioner();

    @TempDir
    private Path folder;

    @Test
    void removesNothingBeforeTheNameIsReserved() {
        interruptAt("leftovers");

        assertThat(provisioner.calls).containsExactly("leftovers");
        assertThat(terminal.said()).contains("interrupted", "nothing was created");
    }

    @Test
    void doesNotRemoveAnotherClusterWithTheName() {
        provisioner.refusal = "The name is in use.";

        interruptAt("reserve");

        assertThat(provisioner.calls).containsExactly("leftovers", "reserve");
        assertThat(terminal.said()).contains("interrupted", "The name is in use.");
    }

    @Test
    void removesAClusterWhoseReservationEndsAfterTheSignal() {
        interruptAt("reserve");

        assertThat(provisioner.calls).containsExactly("leftovers", "reserve", "destroy x");
        assertThat(terminal.said()).contains("removed cluster x", "nothing is left");
    }

    @Test
    void startsNoFurtherMachineAndRemovesTheClusterOnce() {
        interruptAt("start consul-0");

        assertThat(provisioner.calls).containsExactly("leftovers", "reserve", "start consul-0", "destroy x");
        assertThat(folder.resolve(".nonet/x")).doesNotExist();
    }

    @Test
    void repeatsARemovalThatDockerRefuses() {
        provisioner.refusedRemovals = 2;

        interruptAt("start consul-0");

        assertThat(provisioner.calls).filteredOn("destroy x"::equals).hasSize(3);
        assertThat(terminal.said()).contains("nothing is left").doesNotContain("refuses");
    }

    @Test
    void removesOnceIfTheProviderRepeatsByItself() {
        provisioner.place = "digitalocean";
        provisioner.refusedRemovals = 1;

        interruptAt("start consul-0");

        assertThat(provisioner.calls).filteredOn("destroy x"::equals).hasSize(1);
        assertThat(terminal.said()).contains("nonet down --name x");
    }

    @Test
    void saysWhatCannotBeRemoved() {
        provisioner.refusedRemovals = 100;

        interruptAt("start consul-0");

        assertThat(terminal.said())
                .contains("The engine refuses.", "nonet down --name x")
                .doesNotContain("nothing is left");
    }

    @Test
    void recordsTheInterrupt() throws IOException {
        interruptAt("start consul-0");

        try (Stream<Path> files = Files.walk(folder.resolve("runs"))) {
            Path run =
                    files.filter(file -> file.endsWith("run.json")).findFirst().orElseThrow();
            assertThat(RunFileReader.read(run).observations().finished()).hasValueSatisfying(end -> {
                assertThat(end.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
                assertThat(end.reason()).isEqualTo("interrupted");
            });
        }
    }

    /** Launches until the provisioner is in this call, interrupts the launch there, and waits until it has ended. */
    private void interruptAt(String call) {
        provisioner.haltsAt = call;
        CliContext context = new CliContext(terminal.terminal(), CLOCK, folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        var launcher = new ClusterLauncher(context.clusters(provisioner));
        var view = new LaunchView(
                context, Map.of(), Purpose.KEPT, Keep.NEVER, "./nonet up --name x", launcher::isInterrupted);
        var request = new LaunchRequest(TOPOLOGY, Purpose.KEPT, Duration.ofHours(1), Duration.ofMinutes(1));
        var launch = CompletableFuture.runAsync(
                () -> launcher.launch(request, view, cluster -> cluster), Thread::startVirtualThread);
        provisioner.halted.orTimeout(20, TimeUnit.SECONDS).join();

        launcher.interrupt();

        assertThat(launch)
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableThat()
                .isInstanceOf(ExecutionException.class);
    }

    /** Halts in one call until the launch is given up. */
    private static final class HaltingProvisioner implements PartialProvisioner {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final CompletableFuture<Boolean> halted = new CompletableFuture<>();
        private final CompletableFuture<Boolean> givenUp = new CompletableFuture<>();
        volatile String haltsAt = "";
        volatile String refusal = "";
        volatile String place = "docker";
        volatile int refusedRemovals;

        private void call(String name) {
            calls.add(name);
            if (name.equals(haltsAt)) {
                halted.complete(true);
                givenUp.join();
            }
        }

        @Override
        public Place place() {
            return new Place(place, Set.of());
        }

        @Override
        public void giveUp() {
            givenUp.complete(true);
        }

        @Override
        public List<Leftover> leftovers(Path workingDirectory) {
            call("leftovers");
            return List.of();
        }

        @Override
        public Optional<ProvisionedCluster> find(String cluster) {
            return Optional.empty();
        }

        @Override
        public Addresses reserve(Topology topology, Lease lease) {
            call("reserve");
            if (!refusal.isEmpty()) {
                throw new EnvironmentUnusableException(refusal, "Choose another.");
            }
            return Addresses.assign(topology, Subnet.parse("10.64.0.0/24"));
        }

        @Override
        public List<Machine> launch(
                Topology topology,
                Addresses addresses,
                Lease lease,
                Function<NodeSpec, List<MachineFile>> files,
                Consumer<NodeSpec> started) {
            for (NodeSpec node : topology.nodes()) {
                files.apply(node);
                call("start " + node.name());
                started.accept(node);
            }
            return List.of();
        }

        @Override
        public synchronized int destroy(String cluster) {
            call("destroy " + cluster);
            if (refusedRemovals-- > 0) {
                throw new EnvironmentUnusableException("The engine refuses.", "Try again.");
            }
            return 1;
        }
    }
}
