package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reproduces hashicorp/consul 10989 by commands: stale reads fail after a restart without a quorum. Then replays it in both forms. */
class ReplayIT {
    private static final Duration LIMIT = Duration.ofMinutes(6);

    @TempDir
    static Path recorded;

    @BeforeAll
    static void reproduce() throws Exception {
        Files.writeString(recorded.resolve("nonet.yaml"), """
                name: incident-%d
                drivers: [raw_exec]
                layout: three
                """.formatted(
                        ProcessHandle.current().pid()));
        try {
            nonet(0, "up");
            String survivor = nonet(0, "exec leader:consul -- uname -n");
            nonet(0, "exec " + survivor + " -- consul kv put greeting hunter2");
            nonet(0, "kill followers:consul");
            nonet(0, "exec " + survivor + " -- consul kv get -stale greeting");
            nonet(0, "restart " + survivor + " consul --force --no-repair");
            nonet(1, "exec " + survivor + " -- consul kv get -stale greeting");
        } finally {
            nonet(0, "down");
        }
    }

    @Test
    void theScriptShowsTheSame(@TempDir Path folder) throws Exception {
        assertThat(TestingReplay.runScript(folder, nonet(0, "report --format sh")))
                .containsSubsequence("placeholder-1", "response code: 500", "all steps ended as recorded")
                .doesNotContain("hunter2");
    }

    @Test
    void theTestShowsTheSame(@TempDir Path folder) throws Exception {
        String test = nonet(0, "report --format java");
        assertThat(test).contains("No cluster leader").doesNotContain("hunter2");
        // Only the topology names nodes; the steps look them up.
        assertThat(test.substring(test.indexOf("@Test"))).doesNotContain("node-");

        assertThat(TestingReplay.runTest(folder, test)).contains("passed: 1");
    }

    private static String nonet(int exitCode, String line) throws IOException, InterruptedException {
        TestingCommand command = TestingCommand.start(recorded, line.split(" "));
        command.requireExit(exitCode, LIMIT);
        return Files.readString(command.output()).strip();
    }
}
