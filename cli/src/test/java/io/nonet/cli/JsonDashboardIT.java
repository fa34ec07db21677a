package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet up --json --dashboard} on a real cluster of two nodes. */
class JsonDashboardIT {
    private static final String NAME = "json-" + UUID.randomUUID().toString().substring(0, 8);

    @Test
    void standardOutputHasOnlyTheJsonObject(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("small.yaml"), "consul-servers: 1\nnomad-servers: 1\nnomad-clients: 0\n");
        TestingCommand up =
                TestingCommand.start(folder, "up", "--name", NAME, "--config", "small.yaml", "--json", "--dashboard");
        try {
            await("the dashboard's address on standard error")
                    .atMost(Duration.ofMinutes(3))
                    .failFast("it has ended", () -> !up.process().isAlive())
                    .until(up::said, said -> said.lines().anyMatch(line -> line.startsWith("http://127.0.0.1:")));
        } finally {
            up.end();
            assertThat(TestingCommand.start(folder, "down", "--name", NAME).exitCode())
                    .isEqualTo(ExitCode.OK);
        }

        JsonNode status = new ObjectMapper()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(up.output().toFile());
        assertThat(status.path("ready").asBoolean()).as(status.toString()).isTrue();
    }
}
