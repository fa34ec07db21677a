package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.observe.internal.Repair;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet try --like} with the files of {@code examples/two-configurations}. */
@Tag("alone")
class TryLikeIT {
    private static final Path EXAMPLE =
            Checkout.path("examples/two-configurations").toAbsolutePath().normalize();

    @TempDir
    private Path folder;

    @Test
    void aRestartOfTheAgentHarmsTheJobOnlyOnClientsThatDrain() throws Exception {
        JsonNode kept = tried("status.nomad.hcl", "stock", ExitCode.OK);
        JsonNode drained = tried("status.nomad.hcl", "draining", ExitCode.FAILED);

        assertThat(kept.at("/disturbances/0/requests").asInt()).isPositive();
        assertThat(drained.findValuesAsText("id")).contains("drain-on-shutdown");
        String run = Files.readString(folder.resolve("runs/latest/run.json"));
        assertThat(run.indexOf(Repair.STEP_ID))
                .as("Nonet helps only after the round was saved")
                .isGreaterThan(run.indexOf("staysIneligible"));
        assertThat(run).contains("staysIneligible");
    }

    @Test
    void whatTheClientsWouldRefuseIsAFindingWithoutALaunch() throws Exception {
        JsonNode result = tried("../web.nomad.hcl", "stock", ExitCode.FAILED);

        assertThat(result.toString()).contains("cannot-run", "plugin.raw_exec.config.enabled");
        assertThat(folder.resolve("runs/latest")).doesNotExist();
    }

    private JsonNode tried(String job, String agents, int exitCode) throws Exception {
        TestingCommand command = TestingCommand.start(
                folder,
                "try",
                EXAMPLE.resolve(job).toString(),
                "--like",
                EXAMPLE.resolve(agents).toString(),
                "--against",
                "restarted-agent",
                "--json");
        command.requireExit(exitCode, Duration.ofMinutes(10));
        return new ObjectMapper().readTree(command.output().toFile());
    }
}
