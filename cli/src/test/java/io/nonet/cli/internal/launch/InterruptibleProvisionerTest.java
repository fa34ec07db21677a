package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.TestingProvisioner;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.launch.Launch.InterruptibleProvisioner;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptibleProvisionerTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC);
    private static final Topology TOPOLOGY = Topology.builder().name("x").build();

    private final TestingProvisioner target = new TestingProvisioner();
    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    private InterruptibleProvisioner provisioner;

    @BeforeEach
    void begin() {
        provisioner = provisioner(Launch.ATTEMPTS_ON_DOCKER);
    }

    @AfterEach
    void end() {
        provisioner.close();
    }

    private InterruptibleProvisioner provisioner(int attempts) {
        CliContext context = new CliContext(terminal.terminal(), CLOCK, folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        Launch launch = new Launch(
                context,
                target,
                Map.of(),
                TOPOLOGY,
                Duration.ofHours(1),
                Duration.ofMinutes(1),
                Keep.NEVER,
                "./nonet up --name x");
        return launch.new InterruptibleProvisioner(attempts);
    }

    @Test
    void removesNothingBeforeTheNameIsReserved() {
        interrupt();

        assertThat(target.calls()).isEmpty();
        assertThat(terminal.said()).contains("interrupted", "nothing was created");
    }

    @Test
    void doesNotRemoveAnotherClusterWithTheName() {
        target.nameIsInUse();
        assertThatThrownBy(() -> provisioner.reserve(TOPOLOGY, lease()))
                .isInstanceOf(EnvironmentUnusableException.class);

        interrupt();

        assertThat(target.calls()).containsExactly("reserve");
    }

    @Test
    void cancelsASlowReservation() throws InterruptedException {
        target.reserveForEver();
        Thread launch = new Thread(() -> provisioner.reserve(TOPOLOGY, lease()));
        launch.setDaemon(true);
        launch.setUncaughtExceptionHandler((thread, failure) -> {});
        launch.start();
        target.awaitReserving();

        interrupt();

        assertThat(target.calls()).containsExactly("reserve");
        assertThat(terminal.said()).contains("interrupted", "The launch was given up.");
    }

    @Test
    void removesAReservedCluster() {
        provisioner.reserve(TOPOLOGY, lease());

        interrupt();

        assertThat(target.calls()).containsExactly("reserve", "destroy x");
        assertThat(terminal.said()).contains("removed cluster x", "nothing is left");
    }

    @Test
    void removesAClusterOnlyOnce() {
        provisioner.reserve(TOPOLOGY, lease());
        provisioner.destroy("x");

        interrupt();

        assertThat(target.calls()).containsExactly("reserve", "destroy x");
    }

    @Test
    void repeatsAFailedRemoval() {
        provisioner.reserve(TOPOLOGY, lease());
        target.refuseToRemove(2);

        interrupt();

        assertThat(target.calls()).containsExactly("reserve", "destroy x", "destroy x", "destroy x");
        assertThat(terminal.said()).contains("nothing is left").doesNotContain("refuses");
    }

    @Test
    void removesOnceIfTheProviderRepeatsItself() {
        provisioner.close();
        provisioner = provisioner(1);
        provisioner.reserve(TOPOLOGY, lease());
        target.refuseToRemove(1);

        interrupt();

        assertThat(target.calls()).containsExactly("reserve", "destroy x");
        assertThat(terminal.said()).contains("some of it is left");
    }

    @Test
    void saysWhatCannotBeRemoved() {
        provisioner.reserve(TOPOLOGY, lease());
        target.refuseToRemove(100);

        interrupt();

        assertThat(terminal.said())
                .contains("The engine refuses.", "nonet down --name x")
                .doesNotContain("nothing is left");
    }

    @Test
    void interruptedLaunchEndsEarlyAndNeverReturns() throws Exception {
        CountDownLatch oneStarted = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        CountDownLatch returned = new CountDownLatch(1);
        Addresses addresses = provisioner.reserve(TOPOLOGY, lease());
        Thread launch = new Thread(() -> {
            try {
                provisioner.launch(TOPOLOGY, addresses, lease(), node -> List.of(), node -> {
                    oneStarted.countDown();
                    await(goOn);
                });
            } finally {
                returned.countDown();
            }
        });
        launch.setDaemon(true);
        launch.start();
        await(oneStarted);
        Thread interruption = new Thread(this::interrupt);
        interruption.start();
        while (!provisioner.handler.isEnding()) {
            Thread.onSpinWait();
        }
        goOn.countDown();
        interruption.join();

        assertThat(target.calls()).containsExactly("reserve", "launch", "start consul-0", "destroy x");
        assertThat(returned.await(50, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void recordsTheInterrupt() {
        interrupt();

        var finished = RunFileReader.read(provisioner.record.folder().runFile())
                .observations()
                .finished();
        assertThat(finished).hasValueSatisfying(end -> {
            assertThat(end.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
            assertThat(end.reason()).isEqualTo("interrupted");
        });
    }

    /** Does what Ctrl-C does. */
    private void interrupt() {
        provisioner.handler.interrupt();
    }

    private static Lease lease() {
        return new Lease("run", Owner.current(), true, Instant.parse("2030-01-02T00:00:00Z"), Path.of("/w/.nonet/x"));
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
