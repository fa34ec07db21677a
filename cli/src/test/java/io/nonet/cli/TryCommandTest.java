package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code nonet try} must find wrong input before it launches a cluster. */
class TryCommandTest {
    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @BeforeEach
    void writeAJob() throws IOException {
        Files.writeString(folder.resolve("web.nomad"), "job \"web\" {}");
    }

    @Test
    void unknownDisturbanceListsTheKnownOnes() {
        assertThat(run("web.nomad", "--against", "earthquake")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("drained-client, lost-client", "found 'earthquake'");
    }

    @ParameterizedTest
    @CsvSource({
        "--request, /health, --request",
        "--request, POST /a @none.json, none.json",
        "--request-timeout, 0s, --request-timeout",
        "--hold, 2h, --hold",
        "--max-outage, soon, --max-outage",
        "--parallel, 0, --parallel",
        "--parallel, 9, --parallel",
        "--check, ' ', --check"
    })
    void refusesAWrongValue(String option, String value, String named) {
        assertThat(run("web.nomad", option, value)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(named);
    }

    @ParameterizedTest
    @CsvSource({"--var", "--key", "--nomad-variable", "--meta", "--secret"})
    void doesNotRepeatAValueWithoutAName(String option) {
        assertThat(run("web.nomad", option, "hunter2")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(option).doesNotContain("hunter2");
    }

    @Test
    void doesNotTakeAPaddedSecretForItsName() {
        assertThat(run("web.nomad", "--secret", "aHVudGVyMg==")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--secret").doesNotContain("aHVudGVyMg");
    }

    @Test
    void refusesSeveralClustersInPlaceOfARunningOne() {
        assertThat(run("web.nomad", "--parallel", "2", "--cluster", "mine")).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource({
        "web.nomad --write, --write: expected with --fix",
        "web.nomad --fix --dry-run, --fix: expected without --dry-run",
        "web.nomad --fix --save-topology t.yaml, --fix: expected without --save-topology",
        "- --fix --write, --write: expected a job file"
    })
    void refusesWhatDoesNotGoWithFix(String arguments, String error) {
        assertThat(run(arguments.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(error);
    }

    @Test
    void namesAMissingFile() {
        assertThat(run("none.nomad")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("none.nomad");
        assertThat(run()).isEqualTo(ExitCode.USAGE);
    }

    private int run(String... arguments) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        List<String> all = new ArrayList<>(List.of("try"));
        all.addAll(List.of(arguments));
        return new Main(context, false).run(all.toArray(String[]::new));
    }
}
