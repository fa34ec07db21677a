package io.nonet.cluster.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.ReadinessCheck;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootTest {
    private static final Topology TYPO = Topology.builder()
            .configuration(ConfigurationFile.of(Agent.NOMAD, "x.hcl", "typo = 1", Role.NOMAD_CLIENT))
            .build();

    @Test
    void namesAnAddressIfNoAgentCanBeReached(@TempDir Path folder) {
        Boot boot = new Boot(StandingCluster.of(folder, Unreachable::new));

        assertThatExceptionOfType(NotReadyException.class)
                .isThrownBy(() -> boot.awaitReady(Duration.ofMillis(200), false))
                .withMessageContaining("consul-0: Consul does not answer; the machine is up")
                .withMessageContaining("no agent was ever reached, for example https://127.0.0.1:1");
    }

    @Test
    void aSlowHostGetsMoreTimeAndTheFailureNamesAllOfIt(@TempDir Path folder) {
        Boot boot = new Boot(StandingCluster.of(folder, Unreachable::new));
        long start = System.nanoTime();

        assertThatExceptionOfType(NotReadyException.class)
                .isThrownBy(() -> boot.awaitReady(Duration.ofMillis(500), true))
                .withMessageContaining("is not ready after 2.0 s");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void aLimitThatTheUserChoseIsNotExtended(@TempDir Path folder) {
        Boot boot = new Boot(StandingCluster.of(folder, Unreachable::new));

        assertThatExceptionOfType(NotReadyException.class)
                .isThrownBy(() -> boot.awaitReady(Duration.ofSeconds(1), false))
                .withMessageContaining("is not ready after 1.0 s");
    }

    @Test
    void anInterruptEndsTheWaitForReadiness(@TempDir Path folder) {
        Thread waiting = Thread.currentThread();
        AtomicBoolean armed = new AtomicBoolean();
        RunningCluster cluster = StandingCluster.of(
                folder,
                node -> new Unreachable(node, () -> {
                    if (armed.getAndSet(false)) {
                        waiting.interrupt();
                    }
                }));
        ReadinessCheck readiness = cluster.readiness().check();
        armed.set(true);
        try {
            assertThatThrownBy(() -> readiness.await(Duration.ofSeconds(20)))
                    .hasMessageStartingWith("interrupted while waiting for cluster");
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void failsWithTheLogOfAnAgentThatKeepsCrashing() {
        Boot boot = boot(TYPO, "down: nomad: 0s");
        boot.requireNoCrashLoop();
        boot.requireNoCrashLoop();

        assertThatExceptionOfType(MachineException.class)
                .isThrownBy(boot::requireNoCrashLoop)
                .withMessageStartingWith("nomad-client-0: the nomad agent does not start with x.hcl.")
                .withMessageContaining("\n    unexpected keys typo\n");
    }

    @Test
    void noticesCrashesThatFallBetweenTwoChecks() {
        Boot boot = boot(TYPO, "run: nomad: (pid NEW) 0s");
        for (int i = 0; i < 3; i++) {
            boot.requireNoCrashLoop();
        }

        assertThatExceptionOfType(MachineException.class).isThrownBy(boot::requireNoCrashLoop);
    }

    @Test
    void ignoresAgentsThatRunOrHaveAnsweredOrHaveNoUserFiles() {
        Boot answered = boot(TYPO, "down: nomad: 0s");
        TYPO.nomadClients().forEach(node -> answered.answering.add(node.name() + "/nomad"));

        for (Boot boot : List.of(
                boot(TYPO, "run: nomad: (pid 9) 0s"), answered, boot(Topology.nineNodes(), "down: nomad: 0s"))) {
            for (int i = 0; i < 10; i++) {
                assertThatNoException().isThrownBy(boot::requireNoCrashLoop);
            }
        }
    }

    /** Boots machines with this status of every service; NEW stands for a new number. The clock advances by a second at each reading. */
    private static Boot boot(Topology topology, String status) {
        AtomicLong nanos = new AtomicLong();
        RunningCluster cluster = new RunningCluster(
                topology,
                DockerProvisioner.connect(),
                topology.nodes().stream()
                        .<Machine>map(node -> new Supervised(node, status))
                        .toList(),
                ClusterDirectory.of(Path.of("nowhere"), topology.name()),
                new Timeline(Clock.systemUTC(), () -> nanos.addAndGet(1_000_000_000)),
                () -> {});
        return new Boot(cluster);
    }

    private record Supervised(NodeSpec node, String status) implements PartialMachine {
        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            return new ExecResult(0, status.replace("NEW", Long.toString(System.nanoTime())), "");
        }

        @Override
        public String log(Service service, int lines) {
            return "unexpected keys typo\n";
        }
    }

    /** A machine whose ports are not open on this host, which is four times as slow as usual. */
    private record Unreachable(NodeSpec node, Runnable whenAsked) implements PartialMachine {
        Unreachable(NodeSpec node) {
            this(node, () -> {});
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            return new ExecResult(0, "", "");
        }

        @Override
        public HostSpeed hostSpeed() {
            return new HostSpeed(Duration.ofMillis(400), Duration.ofMillis(100));
        }

        @Override
        public URI consul() {
            whenAsked.run();
            return URI.create("https://127.0.0.1:1");
        }

        @Override
        public Optional<URI> nomad() {
            return Optional.of(consul());
        }
    }
}
