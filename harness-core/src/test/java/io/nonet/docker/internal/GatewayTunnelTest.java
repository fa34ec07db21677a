package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.internal.Waiting;
import io.nonet.stream.internal.LocalStreams;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tunnel with its real script, which runs as a process of this host. */
class GatewayTunnelTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int LIMIT_MILLIS = 20_000;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile ServerSocket target;
    private final LocalStreams local = new LocalStreams();
    private GatewayTunnel tunnel;
    private int port;

    @BeforeEach
    void start() throws IOException {
        target = new ServerSocket(0, 50, LOOPBACK);
        target.setSoTimeout(LIMIT_MILLIS);
        try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
            port = free.getLocalPort();
        }
        tunnel = GatewayTunnel.open("db", local.streams(), "127.0.0.1", port, () -> {
            if (target.isClosed()) {
                throw new IOException("the target is closed");
            }
            return new Socket(LOOPBACK, target.getLocalPort());
        });
    }

    @AfterEach
    void stop() throws Exception {
        local.close();
        target.close();
        threads.shutdownNow();
        assertThat(local.script().getErrorStream()).isEmpty();
    }

    @Test
    void aTargetMaySpeakFirstAndAnswerAfterTheCallersEnd() throws IOException {
        try (Socket caller = call();
                Socket called = accept()) {
            called.getOutputStream().write('!');
            assertThat(caller.getInputStream().read()).isEqualTo('!');

            caller.getOutputStream().write("question".getBytes(US_ASCII));
            caller.shutdownOutput();
            assertThat(called.getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .isEqualTo("question");
            called.getOutputStream().write("answer".getBytes(US_ASCII));
            called.shutdownOutput();
            assertThat(caller.getInputStream()).hasContent("answer");
        }
        awaitNoConnection();
    }

    @Test
    void carriesSeveralWindowsInBothDirectionsAtOnce() throws Exception {
        byte[] sent = new byte[5 << 20];
        new Random(1).nextBytes(sent);
        try (Socket caller = call();
                Socket called = accept()) {
            Future<Long> echo = threads.submit(() -> called.getInputStream().transferTo(called.getOutputStream()));
            var unused = threads.submit(() -> {
                caller.getOutputStream().write(sent);
                caller.shutdownOutput();
                return true;
            });

            assertThat(Arrays.mismatch(caller.getInputStream().readNBytes(sent.length), sent))
                    .isEqualTo(-1);
            assertThat(echo.get()).isEqualTo(sent.length);
        }
    }

    @Test
    void aCallerThatDoesNotReadStopsItsTargetAndNoOtherConnection() throws Exception {
        AtomicLong written = new AtomicLong();
        try (Socket deaf = call();
                Socket flooding = accept()) {
            var unused = threads.submit(() -> {
                byte[] piece = new byte[1 << 16];
                while (written.addAndGet(piece.length) < 128 << 20) {
                    flooding.getOutputStream().write(piece);
                }
                return true;
            });
            AtomicLong last = new AtomicLong();
            Waiting.await("the end of the flood")
                    .pollInterval(Duration.ofMillis(200))
                    .atMost(Duration.ofMillis(LIMIT_MILLIS))
                    .until(() -> written.get() > 0 && last.getAndSet(written.get()) == written.get());
            assertThat(written).hasValueLessThan(64 << 20);

            try (Socket caller = call();
                    Socket called = accept()) {
                called.getOutputStream().write('!');
                assertThat(caller.getInputStream().read()).isEqualTo('!');
            }
            assertThat(deaf.getInputStream().read()).isZero();
        }
        awaitNoConnection();
    }

    @Test
    void resetsACallerWhoseTargetIsGone() throws IOException {
        target.close();

        assertThatThrownBy(() -> {
                    try (Socket caller = call()) {
                        assertThat(caller.getInputStream().read()).isNotNegative();
                    }
                })
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
        awaitNoConnection();
    }

    @Test
    void refusesCallersUntilItsTargetIsBack() throws IOException {
        int targetPort = target.getLocalPort();
        target.close();
        Waiting.await("a refusal")
                .atMost(Duration.ofMillis(LIMIT_MILLIS))
                .untilAsserted(() -> assertThatThrownBy(() -> call().close()).isInstanceOf(ConnectException.class));
        assertThat(tunnel.sinceFirstRefusal()).isPresent();

        target = new ServerSocket(targetPort, 50, LOOPBACK);

        Waiting.await("a connection")
                .atMost(Duration.ofMillis(LIMIT_MILLIS))
                .ignoreExceptionsInstanceOf(ConnectException.class)
                .untilAsserted(() -> call().close());
    }

    @Test
    void passesOnTheResetOfACaller() throws IOException {
        Socket caller = call();
        try (Socket called = accept()) {
            caller.setSoLinger(true, 0);
            caller.close();

            assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        awaitNoConnection();
    }

    @Test
    void itsEndResetsOpenConnections() throws IOException {
        try (Socket caller = call();
                Socket called = accept()) {
            local.close();

            assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketException.class);
            assertThat(caller.getInputStream().read()).isNegative();
            assertThat(tunnel.isOpen()).isFalse();
        }
    }

    private Socket call() throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(LIMIT_MILLIS);
        return socket;
    }

    private Socket accept() throws IOException {
        Socket socket = target.accept();
        socket.setSoTimeout(LIMIT_MILLIS);
        return socket;
    }

    private void awaitNoConnection() {
        Waiting.await("the end of all connections")
                .atMost(Duration.ofMillis(LIMIT_MILLIS))
                .untilAsserted(
                        () -> assertThat(local.count()).as("with the listener").isLessThanOrEqualTo(1));
    }
}
