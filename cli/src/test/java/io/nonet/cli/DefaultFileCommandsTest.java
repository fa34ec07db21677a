package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What each command makes of a {@code nonet.yaml}, up to the moment at which it needs Docker. */
class DefaultFileCommandsTest {
    private static final String BROKEN = "name: team\nnomad-clinets: 2\n";
    private static final String NO_ENGINE = "No engine.";

    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @BeforeEach
    void writeAJob() throws IOException {
        Files.writeString(folder.resolve("web.nomad"), "job \"web\" {}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up --json",
                "up --on digitalocean --region sgp1 --dry-run",
                "try web.nomad",
                "scenario run ring",
                "scenario run half-upgraded",
                "torture --nomad 1.6.1"
            })
    void aBrokenFileStopsALaunchBeforeAnythingIsMade(String line) throws IOException {
        assertThat(run(BROKEN, line)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("nonet.yaml:2:");
        assertThat(terminal.printed()).isEmpty();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("nonet.yaml", "web.nomad");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"status", "down", "torture", "try web.nomad --cluster mine", "scenario run ring --cluster mine"})
    void aBrokenFileDoesNotDisturbACommandOnARunningCluster(String line) throws IOException {
        assertThat(run(BROKEN, line)).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains(NO_ENGINE).doesNotContain("nonet.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"try web.nomad", "scenario run ring", "torture"})
    void aRunningClusterTakesNoTopologyFile(String line) throws IOException {
        assertThat(run("name: team", line + " --name mine --config nonet.yaml")).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource({
        "nomad-clients: 0, killed-task, nomad-clients",
        "nomad-clients: 1, drained-client, drained-client",
        "consul-servers: 1, all, lost-consul-leader",
        "nomad-servers: 1, all, lost-nomad-leader"
    })
    void tryRefusesTooFewNodesForItsDisturbances(String yaml, String against, String named) throws IOException {
        assertThat(run(yaml, "try web.nomad --against " + against)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(named);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--against killed-task", "--against killed-task --binaries ."})
    void tryGoesOnToBuildTheImageIfTheNodesAreEnough(String options) throws IOException {
        assertThat(run("{nomad-servers: 1, nomad-clients: 1, versions: {nomad: 1.10.5}}", "try web.nomad " + options))
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains(NO_ENGINE);
    }

    private int run(String yaml, String line) throws IOException {
        Files.writeString(folder.resolve("nonet.yaml"), yaml);
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException(NO_ENGINE, "Start one.");
        });
        return new Main(context, false).run(line.split(" "));
    }
}
