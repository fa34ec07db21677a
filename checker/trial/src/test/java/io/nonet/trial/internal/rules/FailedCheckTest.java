package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Finding;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedCheckTest {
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
        ExampleRound round = new ExampleRound(mayFail ? Kind.CRASH : Kind.GRACEFUL).check(during, after);
        Optional.ofNullable(maxOutage).ifPresent(round::maxOutage);

        List<Finding> findings = round.verdict().findings();

        assertThat(findings.stream().map(Finding::kind).collect(Collectors.joining()))
                .isEqualTo(kind);
    }
}
