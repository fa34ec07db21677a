package io.nonet.trial.internal.diagnosis;

import static io.nonet.trial.internal.diagnosis.ExampleResults.advice;
import static io.nonet.trial.internal.diagnosis.ExampleResults.failed;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.Ending;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceFilterTest {
    private static final Finding OUTAGE = FindingType.OUTAGE.finding("a silence");
    private static final Finding OF_A_SINGLE = FindingType.SINGLE_DOWNTIME.finding("of one");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a SECOND_INSTANCE       | a HOST_VOLUME         | false
            a CANARY_UPDATE         | a EPHEMERAL_DISK      | false
            a SERIAL_UPDATE         | a EPHEMERAL_DISK      | true
            a ALLOCATION_MOUNT      | a HOST_VOLUME         | false
            a SECOND_INSTANCE       | b HOST_VOLUME         | true
            a NO_SHUTDOWN_DELAY t 0 | a SECOND_INSTANCE     | false
            a NO_SHUTDOWN_DELAY t 0 | a SHUTDOWN_DELAY t 5  | false
            a SHUTDOWN_DELAY t 5    | a SHUTDOWN_DELAY t 20 | false
            a MEMORY t 600          | a MEMORY u 900        | true
            db SECOND_INSTANCE      | db QUICK_RESTART      | false
            a QUICK_RESTART         | a SECOND_INSTANCE     | true
            """)
    void theAdviceOfAllRoundsFitsTogether(String first, String second, boolean firstStands) {
        assertThat(standing(failed("one", List.of(advice(first))), failed("two", List.of(advice(second)))))
                .isEqualTo(firstStands ? List.of(first, second) : List.of(second));
    }

    @Test
    void aTaskThatKeepsCrashingIsNotRestartedSooner() {
        assertThat(standing(
                        failed("one", List.of(advice("a QUICK_RESTART"))),
                        failed("two", FindingType.RESTART_LOOP.finding("It loops."))))
                .isEmpty();
    }

    @Test
    void aSecondInstanceReplacesTheTimersOfItsOwnGroup() {
        List<Advice> all = List.of(advice("a QUICK_RESTART"), advice("a SECOND_INSTANCE"), advice("b QUICK_RESTART"));

        assertThat(standing(failed("one", all, OUTAGE, OF_A_SINGLE)))
                .containsExactly("a SECOND_INSTANCE", "b QUICK_RESTART");
    }

    @Test
    void lessDowntimeIsNotAdvisedInPlaceOfFixingItsCause() {
        List<Advice> all = List.of(advice("a SECOND_INSTANCE"), advice("a CHANGE_MODE"));

        assertThat(standing(failed("one", all, OUTAGE, OF_A_SINGLE, FindingType.TEMPLATE_RESTART.finding("why"))))
                .containsExactly("a CHANGE_MODE");
    }

    private static List<String> standing(JobTried... tried) {
        List<JobTried> left = new Ending(Verdict.FAILED, "because")
                .result(List.of(tried), List.of())
                .disturbances();
        assertThat(AdviceFilter.in(left)).as("a second time").isEqualTo(left);
        return left.stream()
                .flatMap(result -> result.advice().stream())
                .map(ProblemWords::lines)
                .distinct()
                .toList();
    }
}
