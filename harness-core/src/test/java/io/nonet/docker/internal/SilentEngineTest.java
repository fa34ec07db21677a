package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.transport.DockerHttpClient;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An engine on a Unix socket, where docker-java has no time limits, that answers pings and little else. */
@Timeout(60)
class SilentEngineTest {
    private final List<SocketChannel> open = new CopyOnWriteArrayList<>();
    private ServerSocketChannel server;
    private EngineConnection engine;

    @BeforeEach
    void listen(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("s");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        engine = EngineConnection.parse("unix://" + socket, null, "a test");
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        for (SocketChannel connection : open) {
            connection.close();
        }
    }

    @Test
    @Timeout(10)
    void oneThatNeverAnswersIsRefusedWithinTenSeconds() {
        assertThatThrownBy(engine::connect)
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("has not answered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/no-head", "/half-a-body"})
    void aCallEndsOnceItHasBeenSilentForItsLimit(String path) throws IOException {
        Thread.startVirtualThread(this::serve);
        try (DockerHttpClient http = engine.http(Duration.ofSeconds(1))) {
            var request = DockerHttpClient.Request.builder()
                    .method(DockerHttpClient.Request.Method.GET)
                    .path(path + "?password=SECRET")
                    .build();

            assertThatThrownBy(() -> http.execute(request).getBody().readAllBytes())
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining("did not answer GET " + path)
                    .hasMessageNotContaining("SECRET");
        }
    }

    private void serve() {
        try {
            while (server.isOpen()) {
                SocketChannel connection = server.accept();
                open.add(connection);
                String call = new BufferedReader(new InputStreamReader(Channels.newInputStream(connection), UTF_8))
                        .readLine();
                if (!call.contains("no-head")) {
                    connection.write(UTF_8.encode("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nOK"));
                }
            }
        } catch (IOException expected) {
            // The test has ended.
        }
    }
}
