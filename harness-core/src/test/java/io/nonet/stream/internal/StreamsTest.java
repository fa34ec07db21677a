package io.nonet.stream.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.stream.internal.Streams.Ending;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class StreamsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final LocalStreams local = new LocalStreams();

    @AfterEach
    void stop() {
        local.close();
    }

    @Test
    void commandsThatRunAtOnceGetTheirOwnInputsAndAnswers() {
        Parallel.forEach(IntStream.range(0, 20).boxed().toList(), code -> {
            Random random = new Random(code);
            String input = text(random, code * code * 8000);
            String word = text(random, code);

            assertThat(run(input, "sh", "-c", "cat; printf %s \"$1\" >&2; exit " + code, "sh", word))
                    .isEqualTo(new Ending(code, input, word));
        });

        assertThat(local.count()).isZero();
    }

    @Test
    void aCommandThatIsMissingOrKilledHasFailed() {
        assertThat(run("", "/nonexistent; true").exitCode()).isEqualTo(127);
        assertThat(run("", "sh", "-c", "kill -9 $$").exitCode()).isEqualTo(137);
    }

    @Test
    void aCommandMayAnswerWithoutReadingItsInput() {
        assertThat(run("x".repeat(9_000_000), "echo", "no")).isEqualTo(new Ending(0, "no\n", ""));
    }

    @Test
    void aStreamThatBreaksFailsItsCommandAndDoesNotRepeatIt(@TempDir Path folder) {
        String script = "echo ran >>\"$0/runs\"; kill -9 " + local.script().pid();

        assertThatThrownBy(() -> run("", "sh", "-c", script, folder.toString()))
                .hasCauseInstanceOf(LostException.class);
        assertThatThrownBy(() -> run("", "sh", "-c", script, folder.toString()))
                .hasCauseInstanceOf(LostException.class);
        assertThat(folder.resolve("runs")).hasContent("ran");
    }

    @Test
    void aStallIsMeasuredAndExcusedOnlyForSoLong() throws IOException {
        local.freeze();

        assertThatThrownBy(() -> local.streams()
                        .run(
                                List.of("true"),
                                InputStream.nullInputStream(),
                                () -> Duration.ofMillis(1200),
                                Duration.ofMillis(300)))
                .isInstanceOf(SocketTimeoutException.class);
        assertThat(local.streams().latency().timeStalled()).isPositive();
    }

    @Test
    void theScriptEndsWithItsInput() throws Exception {
        local.script().getOutputStream().close();

        assertThat(local.script().waitFor(LIMIT)).isTrue();

        assertThat(local.script().getErrorStream()).isEmpty();
    }

    @Test
    void aTunnelDeliversTheAnswerOfAServerThatHangsUpOnAnUpload() throws Exception {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket server = new ServerSocket(0, 5, loopback);
                Tunnel tunnel = new Tunnel(
                        () -> Optional.of(new Tunnel.Way(local.streams(), "127.0.0.1", server.getLocalPort())), false);
                Socket client = new Socket(loopback, tunnel.port())) {
            client.getOutputStream().write(new byte[1000]);
            try (Socket refusing = server.accept()) {
                assertThat(refusing.getInputStream().read()).isZero();
                refusing.getOutputStream().write("too large".getBytes(UTF_8));
            }

            assertThat(client.getInputStream().readNBytes(9)).asString(UTF_8).isEqualTo("too large");
            client.shutdownOutput();
            Waiting.await("the end of the stream").atMost(LIMIT).until(() -> local.count() == 0);
        }
    }

    private Ending run(String input, String... command) {
        try {
            return local.streams()
                    .run(List.of(command), new ByteArrayInputStream(input.getBytes(UTF_8)), () -> LIMIT, Duration.ZERO);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Random random, int length) {
        return new String(random.ints(length, 1, 300).toArray(), 0, length);
    }
}
