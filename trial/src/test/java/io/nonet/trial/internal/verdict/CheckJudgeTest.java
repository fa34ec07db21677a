package io.nonet.trial.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckJudgeTest {
    /** One run a second: {@code .} passes and {@code x} fails. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            ....,      .,   false, , ''
            ....,      x,   true,  , failure
            .x..,      .,   false, , failure
            .x..,      .,   true,  , note
            xx,        .,   true,  , failure
            .xxxxxxx., .,   true,  , failure
            .xxxxxxx., .,   true, 60, note
            xxxx,      xx., true, 60, note
            xxxx,      xx., true, 4,  failure
            """)
    void mayFailOnlyWhereRequestsMayAndForAnAcceptableTime(
            String during, String after, boolean mayFail, Integer maxOutage, String kind) {
        Limits limits = new Limits(
                Duration.ofSeconds(3),
                Duration.ZERO,
                Optional.ofNullable(maxOutage).map(Duration::ofSeconds),
                Set.of(),
                false);

        List<Finding> findings = CheckJudge.judge(runs(0, during), runs(during.length(), after), mayFail, limits);

        assertThat(findings.stream().map(Finding::kind).collect(Collectors.joining()))
                .isEqualTo(kind);
    }

    private static List<CheckRecord.Run> runs(int first, String results) {
        return IntStream.range(0, results.length())
                .mapToObj(i -> new CheckRecord.Run(
                        Duration.ofSeconds(first + i).toNanos(),
                        Optional.of("exit code 1").filter(any -> results.charAt(i) == 'x')))
                .toList();
    }
}
