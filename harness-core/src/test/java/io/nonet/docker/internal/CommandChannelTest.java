package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.ExecResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With the server as a process of this host. */
@Timeout(60)
class CommandChannelTest {
    private final Process server = new ProcessBuilder("perl", "-e", CommandChannel.SERVER).start();
    private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
    private final CommandChannel channel = new CommandChannel(requests);

    CommandChannelTest() throws IOException {
        new Thread(() -> {
                    byte[] piece = new byte[777];
                    try (channel) {
                        for (int length; (length = server.getInputStream().read(piece)) > 0; ) {
                            channel.receive(Arrays.copyOf(piece, length));
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .start();
    }

    @AfterEach
    void theServerEndsWithItsInput() throws Exception {
        server.getOutputStream().close();
        assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void commandsThatRunAtOnceGetTheirOwnInputsAndAnswers() throws Exception {
        Random random = new Random(1);
        Map<ExecResult, Future<ExecResult>> started = new HashMap<>();
        for (int code = 0; code < 20; code++) {
            String input = text(random, code * 4000);
            String word = text(random, code);
            started.put(
                    new ExecResult(code, input, word),
                    channel.start(
                            List.of("sh", "-c", "cat; printf %s \"$1\" >&2; exit " + code, "sh", word),
                            input.getBytes(UTF_8)));
        }

        send();

        for (var one : started.entrySet()) {
            assertThat(one.getValue().get()).isEqualTo(one.getKey());
        }
    }

    @Test
    void aCommandThatIsMissingOrKilledHasFailed() throws Exception {
        Future<ExecResult> missing = channel.start(List.of("/nonexistent; true"), new byte[0]);
        Future<ExecResult> killed = channel.start(List.of("sh", "-c", "kill -9 $$"), new byte[0]);

        send();

        assertThat(missing.get().exitCode()).isEqualTo(127);
        assertThat(killed.get().exitCode()).isEqualTo(137);
    }

    @Test
    void nobodyWaitsForAConnectionThatHasEnded() throws Exception {
        CommandChannel unanswered = new CommandChannel(new ByteArrayOutputStream());
        Future<ExecResult> result = unanswered.start(List.of("true"), new byte[0]);

        unanswered.close();

        assertThatThrownBy(result::get).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> unanswered.start(List.of("true"), new byte[0]).get())
                .isInstanceOf(IOException.class);
    }

    /** All at once, so that the server reads ahead. */
    private void send() throws IOException {
        requests.writeTo(server.getOutputStream());
        server.getOutputStream().flush();
    }

    private static String text(Random random, int length) {
        return new String(random.ints(length, 1, 300).toArray(), 0, length);
    }
}
