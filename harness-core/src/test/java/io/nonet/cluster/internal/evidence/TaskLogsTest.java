package io.nonet.cluster.internal.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.evidence.TaskLogs.Log;
import io.nonet.observe.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of the clients on a folder like theirs. */
class TaskLogsTest {
    private static final String SECRET = "correct-horse-battery-staple";

    @TempDir
    private Path allocations;

    @Test
    void readsBothStreamsOfTheAskedAllocationsWhateverTheTasksName() throws IOException {
        write("a", "-$(exit 1) * 'web'.stdout.0", "up\n");
        write("a", ".hidden.stderr.0", "\u001b[31mdown\u001b[0m\n");
        write("a", "quiet.stderr.0", "");
        write("b", "web.stdout.0", "of another\n");

        assertThat(read("a"))
                .containsExactlyInAnyOrder(
                        new Log("a", "-$(exit 1) * 'web'", "stdout", "up\n"),
                        new Log("a", ".hidden", "stderr", "down\n"));
        assertThat(read()).extracting(Log::allocation).contains("a", "b");
    }

    @Test
    void joinsTheTwoNewestFilesAndHidesASecretBetweenThem() throws IOException {
        write("a", "web.stdout.8", "old\n");
        write("a", "web.stdout.9", "password " + SECRET.substring(0, 5));
        write("a", "web.stdout.10", SECRET.substring(5) + " refused\n");

        assertThat(read("a")).extracting(Log::text).containsExactly(TaskLogs.CUT + "password [redacted] refused\n");
    }

    @Test
    void hidesASecretThroughWhichTheCutGoes() throws IOException {
        write("a", "web.stdout.0", "start " + SECRET + "x".repeat(TaskLogs.MOST_BYTES - 14));

        assertThat(read("a").get(0).text()).startsWith(TaskLogs.CUT + "[redacted]xxx");
    }

    @Test
    void binaryOutputBecomesBoundedText() throws IOException {
        Files.write(file("a", "web.stdout.0"), new byte[1 << 20]);

        assertThat(read("a").get(0).text())
                .startsWith(TaskLogs.CUT)
                .endsWith("\\u0000")
                .hasSize(TaskLogs.CUT.length() + TaskLogs.MOST_BYTES);
    }

    @Test
    void followsNoLink() throws IOException {
        Files.createSymbolicLink(file("a", "web.stdout.0"), Files.writeString(allocations.resolve("other"), "text"));

        assertThat(read("a")).isEmpty();
    }

    private void write(String allocation, String name, String text) throws IOException {
        Files.writeString(file(allocation, name), text);
    }

    private Path file(String allocation, String name) throws IOException {
        return Files.createDirectories(allocations.resolve(allocation).resolve("alloc/logs"))
                .resolve(name);
    }

    private List<Log> read(String... ids) throws IOException {
        Process shell = new ProcessBuilder(TaskLogs.command(allocations.toString(), List.of(ids))).start();
        return TaskLogs.parse(new String(shell.getInputStream().readAllBytes(), UTF_8), Redaction.of(List.of(SECRET)));
    }
}
