package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.EnvironmentUnusableException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TortureCommandTest {
    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @Test
    void dryRunPlansForTheClusterThatItWouldLaunch() {
        assertThat(run("--consul 1.13.9 --seed 7 --for 20s --dry-run")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).startsWith("seed: 7\n").contains("AT", "TARGETS");
    }

    @ParameterizedTest
    @CsvSource({
        "--consul latest, 64, expected a version such as 1.14.3",
        "--nomad nomad-client-9=1.4.3, 64, nomad-client-9",
        "--nomad 1.4.3 --name mine, 64, expected without --name",
        "--nomad 1.9.2, 3, can lose all",
        "--nomad 1.4.3, 3, No engine.",
        "--seed 7, 3, No engine."
    })
    void refusesOptionsThatCannotWork(String options, int code, String why) {
        assertThat(run(options)).isEqualTo(code);
        assertThat(terminal.said()).contains(why);
        assertThat(folder).isEmptyDirectory();
    }

    private int run(String options) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start it.");
        });
        return new Main(context, false).run(("torture " + options).split(" "));
    }
}
