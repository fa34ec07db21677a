package io.nonet.jobs.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.testing.LocalRelay;
import io.nonet.stream.internal.LostException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RelayTest {
    private final LocalRelay local = new LocalRelay();
    private final ServerSocket service = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    RelayTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        local.close();
        service.close();
    }

    @Test
    void carriesMoreThanItsBuffersHoldInBothDirections() throws IOException {
        byte[] sent = new byte[20 << 20];
        new Random(1).nextBytes(sent);
        try (Socket client = connect(Duration.ofSeconds(30));
                Socket server = service.accept()) {
            CompletableFuture<Void> sending = send(client, sent);
            byte[] request = server.getInputStream().readAllBytes();
            sending.join();
            sending = send(server, request);

            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), sent))
                    .isEqualTo(-1);
            sending.join();
        }
    }

    @Test
    void aServiceThatDoesNotReadHoldsUpNoOtherConnection() throws IOException {
        try (Socket stuck = connect(Duration.ZERO);
                Socket deaf = service.accept();
                Socket client = connect(Duration.ZERO);
                Socket server = service.accept()) {
            CompletableFuture<Void> flood = send(stuck, new byte[64 << 20]);
            for (int i = 0; i < 2000; i++) {
                client.getOutputStream().write(7);
                assertThat(server.getInputStream().read()).isEqualTo(7);
            }
            assertThat(flood).isNotDone();
            assertThat(deaf.getInputStream().available()).isPositive();
        }
    }

    @Test
    void endsTheServicesConnectionWithTheClients() throws IOException {
        Socket client = connect(Duration.ZERO);
        try (Socket server = service.accept()) {
            client.close();

            assertThat(server.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aClosedPortIsNoFailureOfItsOwn() throws IOException {
        long before = local.relay().failures();
        service.close();

        assertThatThrownBy(() -> connect(Duration.ZERO)).isInstanceOf(ConnectException.class);
        assertThat(local.relay().failures()).isEqualTo(before);
    }

    @Test
    void doesItsWorkBesideAConnection() throws IOException {
        try (Socket client = connect(Duration.ZERO);
                Socket other = service.accept()) {
            Relay.Work work = local.relay().work().orElseThrow();
            client.getOutputStream().write(7);

            assertThat(work.needed())
                    .isGreaterThanOrEqualTo(Duration.ofMillis(20))
                    .isLessThanOrEqualTo(work.taken().plusMillis(1));
            assertThat(other.getInputStream().read()).isEqualTo(7);
        }
    }

    private Socket connect(Duration linger) throws IOException {
        Socket socket = local.relay().socket(linger);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), service.getLocalPort()));
        return socket;
    }

    private static CompletableFuture<Void> send(Socket socket, byte[] bytes) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        socket.getOutputStream().write(bytes);
                        socket.shutdownOutput();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    @Test
    void aStallInTheMiddleOfAnAnswerIsItsOwnFailure() throws IOException {
        try (Socket client = connect(Duration.ZERO)) {
            client.setSoTimeout(1500);
            assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

            local.freeze();

            assertThatThrownBy(client.getInputStream()::read).isInstanceOf(LostException.class);
            assertThat(local.relay().failures()).isOne();
        }
    }

    @Test
    void callsNoAddressOutsideTheCluster() throws IOException {
        try (Socket socket = local.relay().socket(Duration.ZERO)) {
            // Reserved for documentation (RFC 5737).
            assertThatThrownBy(() -> socket.connect(new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 80)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("outside");
        }
    }
}
