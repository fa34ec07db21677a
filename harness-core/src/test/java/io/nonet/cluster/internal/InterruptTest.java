package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each of these would block for ten minutes. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InterruptTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    @Test
    void aWaitEndsBetweenTwoChecks() {
        Thread test = Thread.currentThread();

        requireEnd(() -> procedure()
                .lastProblem(
                        LONG,
                        () -> {
                            test.interrupt();
                            return Optional.of("not yet");
                        },
                        () -> false));
    }

    @Test
    void aWaitEndsDuringACheck() {
        Thread test = Thread.currentThread();

        requireEnd(() -> procedure().lastProblem(LONG, () -> interruptAndBlock(test), () -> false));
    }

    @Test
    void parallelCallsEnd() {
        Thread test = Thread.currentThread();

        requireEnd(() -> Parallel.map(List.of(test, test), InterruptTest::interruptAndBlock));
    }

    @Test
    void aCallToASilentAgentEnds() throws IOException {
        Thread test = Thread.currentThread();
        try (ServerSocket agent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture.runAsync(() -> {
                try (Socket caller = agent.accept()) {
                    caller.getInputStream().read();
                    test.interrupt();
                    caller.getInputStream().readAllBytes();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            Cluster cluster = cluster(agent.getLocalPort());

            requireEnd(() -> cluster.consul(cluster.topology().node("consul-0"))
                    .withCallTimeout(LONG)
                    .kv()
                    .get("any"));
        }
    }

    private static void requireEnd(Runnable wait) {
        assertThatThrownBy(wait::run).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }

    private static Optional<String> interruptAndBlock(Thread test) {
        test.interrupt();
        try {
            new CountDownLatch(1).await(LONG.toSeconds(), TimeUnit.SECONDS);
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }

    private Procedure procedure() {
        return cluster(1).procedure();
    }

    private RunningCluster cluster(int port) {
        return StandingCluster.of(folder, node -> new Silent(node, URI.create("https://127.0.0.1:" + port)));
    }

    private record Silent(NodeSpec node, URI consul) implements PartialMachine {}
}
