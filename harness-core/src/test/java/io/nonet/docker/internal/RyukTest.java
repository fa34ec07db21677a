package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.DockerClientFactory;

class RyukTest {
    @ParameterizedTest
    @CsvSource({
        "unix:///Users/ada/.colima/default/docker.sock, false, '', /var/run/docker.sock",
        "unix:///run/second/docker.sock, true, '', /run/second/docker.sock",
        "tcp://127.0.0.1:2375, true, '', /var/run/docker.sock",
        "unix:///run/second/docker.sock, true, /run/mine.sock, /run/mine.sock"
    })
    void mountsTheSocketWhereTheEngineHasIt(URI engine, boolean sameKernel, String override, String expected) {
        assertThat(Ryuk.socketToMount(engine, sameKernel, Map.of("TESTCONTAINERS_DOCKER_SOCKET_OVERRIDE", override)))
                .isEqualTo(expected);
    }

    @Test
    void asksToRemoveOnlyWhatThisProcessCreates() throws Exception {
        try (ServerSocket ryuk = listen()) {
            Future<String> filter = answerOnce(ryuk, "ACK\n");
            try (Socket lifeline = new Socket()) {
                Ryuk.register(lifeline, ryuk.getLocalPort());
                assertThat(lifeline.isClosed()).isFalse();
                assertThat(URLDecoder.decode(filter.get(), UTF_8))
                        .isEqualTo("label=org.testcontainers.sessionId=" + DockerClientFactory.SESSION_ID);
            }
        }
    }

    @Test
    void connectionWithoutAnAnswerIsNoRegistration() throws Exception {
        try (ServerSocket ryuk = listen()) {
            Future<String> filter = answerOnce(ryuk, "");
            assertThatIOException().isThrownBy(() -> Ryuk.register(new Socket(), ryuk.getLocalPort()));
            assertThat(filter.get()).startsWith("label=");
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    }

    private static Future<String> answerOnce(ServerSocket server, String answer) {
        FutureTask<String> request = new FutureTask<>(() -> {
            try (Socket client = server.accept()) {
                String line = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
                client.getOutputStream().write(answer.getBytes(UTF_8));
                return line;
            }
        });
        new Thread(request).start();
        return request;
    }
}
