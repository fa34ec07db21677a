package io.nonet.export.internal;

import static io.nonet.export.internal.TestingRecord.awkwardText;
import static io.nonet.export.internal.TestingRecord.injected;
import static io.nonet.export.internal.TestingRecord.meant;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.observe.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scripts in a real shell, with a {@code nonet} that only notes its arguments, and whose leader is node-2. */
class ReplayScriptTest {
    private static final String NONET = """
            #!/bin/sh
            printf '%s\\0' "$@" >>../calls
            case $* in
            *'uname -n') echo node-2 ;;
            kill*) echo 'f7  confirmed' ;;
            cp*) cp "$2" ../copied ;;
            *'node status -t'*) echo '7 99999999-1111-4222-8333-444455556666' ;;
            *'alloc status -namespace'*) printf '%s\\n' 'lost web web 3 77777777' 'running web web 9 88888888-aaaa' ;;
            *' refused') echo 'Error at 10.0.0.9:8500: No cluster leader' >&2 && exit 1 ;;
            *' false') exit 1 ;;
            *' hang') exec tail -f /dev/null ;;
            esac
            """;

    private final Path folder;
    private final TestingRecord record;

    ReplayScriptTest(@TempDir Path folder) {
        this.folder = folder;
        this.record = new TestingRecord(folder);
    }

    @Test
    void anyTextArrivesAsItWasTyped() throws Exception {
        Random random = new Random(3);
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            List<String> words = new ArrayList<>(List.of("exec", "node-0", "--"));
            Stream.generate(() -> awkwardText(random)).limit(20).forEach(words::add);
            // The first is killed, and so becomes a comment.
            record.began(0, words).began(0, words).saw(0, new Observation.CommandEnded(0));
            all.addAll(words);
        }
        record.ran(0, "cp it's node-0:/tmp", record.file("it's", String.join("", all)));

        assertThat(exitCode(start())).isEqualTo(ExitCode.INCONCLUSIVE);
        assertThat(calls()).containsSequence(all);
        assertThat(Files.readString(folder.resolve("copied"))).isEqualTo(String.join("", all));
        assertThat(folder.resolve(calls().get(2)).resolve("bad")).doesNotExist();
    }

    @Test
    void namesAndIdsFollowWhatTheyStoodFor() throws Exception {
        record.ran(0, "kill leader:consul", meant("leader:consul", "node-0"), injected("f3"))
                .ran(0, "exec node-1,node-2 -- consul force-leave node-0")
                .ran(0, "restart node-0")
                .ran(0, "heal f3");

        assertThat(exitCode(start())).isZero();
        assertThat(String.join(" ", calls()))
                .containsSubsequence(
                        "kill leader:consul",
                        "node-0,node-1 -- consul force-leave node-2",
                        "restart node-2",
                        "heal f7");
    }

    @Test
    void idsAreLookedUpOnTheNewCluster() throws Exception {
        record.changed(0, TestingRecord.running("5e6f7a8b-0000", "node-1"))
                .ran(
                        1,
                        "exec node-0 -- nomad x 1a2b3c4d 1a2b3c4d-... 5e6f",
                        meant("1a2b3c4d", "node-0"),
                        meant("1a2b3c4d-...", "node-0"));

        assertThat(exitCode(start())).isZero();
        assertThat(calls()).containsSequence("x", "99999999", "99999999-1111-4222-8333-444455556666", "8888");
    }

    @Test
    void theSameErrorAtAnotherAddressIsTheSameOutcome() throws Exception {
        record.failed(0, "exec node-0 -- refused", "Error at 10.1.2.3:8501: No cluster leader")
                .failed(1, "exec node-0 -- false");

        assertThat(exitCode(start())).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Error at 10.0.0.9:8500: Permission denied", ""})
    void anotherErrorIsAnotherOutcome(String recorded) throws Exception {
        record.failed(0, "exec node-0 -- refused", recorded.lines().toArray(String[]::new));

        assertThat(exitCode(start())).isEqualTo(ExitCode.FAILED);
        assertThat(folder.resolve("output")).content().contains("step 1 failed with another error");
    }

    @Test
    void secretsComeFromTheEnvironmentOrHavePlaceholders() throws Exception {
        record.ran(0, "exec node-0 -- env PASSWORD=hunter2 consul kv put key hunter3");

        assertThat(exitCode(start())).isZero();
        assertThat(calls()).contains("PASSWORD=it's $given", "placeholder-1");
        assertThat(folder.resolve("replay.sh")).content().doesNotContain("hunter");
    }

    @Test
    void anotherExitCodeFailsItEvenInTheBackground() throws Exception {
        record.began(0, List.of("exec", "node-0", "false"))
                .saw(1, new Observation.CommandEnded(0))
                .ran(0, "heal");

        assertThat(exitCode(start())).isEqualTo(ExitCode.FAILED);
        assertThat(calls()).containsSubsequence("heal", "down");
    }

    @Test
    void aSignalRemovesTheCluster() throws Exception {
        record.ran(0, "exec node-0 hang");
        Process script = start();
        Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> calls().contains("hang"));

        script.destroy();

        assertThat(exitCode(script)).isEqualTo(130);
        assertThat(calls()).endsWith("down", "--name", calls().get(2), "");
    }

    @Test
    void keepsTheClusterIfAsked() throws Exception {
        record.ran(0, "heal");

        assertThat(exitCode(start("--keep"))).isZero();
        assertThat(calls()).contains("heal").doesNotContain("down");
    }

    private Process start(String... options) throws IOException {
        assertThat(Files.writeString(folder.resolve("nonet"), NONET).toFile().setExecutable(true))
                .isTrue();
        Files.write(
                folder.resolve("replay.sh"),
                ReplayScript.write(record.replay()).text().getBytes(UTF_8));
        ProcessBuilder shell = new ProcessBuilder("sh", "replay.sh")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        shell.command().addAll(List.of(options));
        shell.environment().putAll(Map.of("NONET", "./nonet", "REPLAY_PASSWORD", "it's $given"));
        return shell.start();
    }

    private static int exitCode(Process script) throws InterruptedException {
        assertThat(script.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return script.exitValue();
    }

    private List<String> calls() throws IOException {
        return List.of(Files.readString(folder.resolve("calls")).split("\0", -1));
    }
}
