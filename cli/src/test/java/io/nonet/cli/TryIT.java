package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet try} as users run it: a server in an image, and no option but that for JSON. */
@Tag("alone")
class TryIT {
    @TempDir
    private Path folder;

    @Test
    void gunicornSurvivesTheUsualDisturbances() throws Exception {
        Process image = new ProcessBuilder(
                        Checkout.path("scenarios/test-servers").toString(), "python")
                .redirectErrorStream(true)
                .start();
        String built = new String(image.getInputStream().readAllBytes(), UTF_8);
        assertThat(image.waitFor()).as(built).isZero();
        Files.copy(
                Checkout.path("checker/trial/src/test/resources/servers/gunicorn-sound.nomad"),
                folder.resolve("web.nomad"));

        TestingCommand command = TestingCommand.start(folder, "try", "web.nomad", "--json");
        command.requireExit(ExitCode.OK, Duration.ofMinutes(10));

        JsonNode result = new ObjectMapper().readTree(command.output().toFile());
        assertThat(result.path("result").asText()).isEqualTo("survived");
        assertThat(result.path("disturbances")).hasSize(7).allSatisfy(row -> {
            assertThat(row.path("survived").asBoolean()).isTrue();
            assertThat(row.path("requests").asInt()).isPositive();
        });
        assertThat(folder.resolve("runs/latest/report.html")).isNotEmptyFile();
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }
}
