package io.nonet.cli;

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

/** One short {@code nonet try}, of a job that needs no image. */
@Tag("alone")
class TrySmokeIT {
    @Test
    void theExampleSurvivesADrain(@TempDir Path folder) throws Exception {
        Files.copy(Checkout.path("examples/own-job-test/shop.nomad.hcl"), folder.resolve("shop.nomad.hcl"));

        TestingCommand command =
                TestingCommand.start(folder, "try", "shop.nomad.hcl", "--against", "drained-client", "--json");

        command.requireExit(ExitCode.OK, Duration.ofMinutes(10));
        JsonNode result = new ObjectMapper().readTree(command.output().toFile());
        assertThat(result.path("result").asText()).isEqualTo("survived");
        assertThat(result.at("/disturbances/0/requests").asInt()).isPositive();
        assertThat(folder.resolve("runs/latest/report.html")).isNotEmptyFile();
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }
}
