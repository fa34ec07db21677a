package io.nonet.cli.internal.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.test.ScenarioRunner.ScenarioOutcomes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScenarioOutcomesTest {
    @Test
    void oneFailedTestFailsAll() {
        assertThat(outcomes(ExitCode.OK, ExitCode.OK).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(outcomes(ExitCode.OK, ExitCode.INCONCLUSIVE, ExitCode.FAILED).exitCode())
                .isEqualTo(ExitCode.FAILED);
        assertThat(outcomes(ExitCode.INCONCLUSIVE, ExitCode.OK).exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
    }

    @Test
    void wrongInputIsWorseThanAFailureAndThatWorseThanUnsupported() {
        assertThat(outcomes(ExitCode.FAILED, ExitCode.USAGE).exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(outcomes(ExitCode.UNUSABLE, ExitCode.FAILED).exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(outcomes(ExitCode.INCONCLUSIVE, ExitCode.UNUSABLE).exitCode())
                .isEqualTo(ExitCode.UNUSABLE);
    }

    @Test
    void noTestsAreInconclusive() {
        assertThat(outcomes().exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
    }

    @Test
    void listsAllTestsAndTheRunFoldersOfThoseThatFailed() {
        assertThat(outcomes(ExitCode.OK, ExitCode.FAILED, ExitCode.OK).lines())
                .containsExactly(
                        "RESULT  CASE   IMPACT",
                        "passed  test0  -",
                        "failed  test1  -",
                        "passed  test2  -",
                        "some-name: 2 passed, 1 failed in 9 s",
                        "  failed  runs/1");
    }

    private static ScenarioOutcomes outcomes(int... codes) {
        List<ScenarioOutcomes.TestOutcome> tests = IntStream.range(0, codes.length)
                .mapToObj(i -> new ScenarioOutcomes.TestOutcome(
                        "some-name",
                        "test" + i,
                        Duration.ofSeconds(3),
                        codes[i],
                        Optional.of(Path.of("runs/" + i)),
                        Optional.empty(),
                        false))
                .toList();
        return new ScenarioOutcomes(tests);
    }
}
