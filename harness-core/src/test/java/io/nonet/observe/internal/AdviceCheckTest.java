package io.nonet.observe.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:count = 2             | a:volume "data" {        | a:volume "data" {
            a:canary = 1            | a:ephemeral_disk {       | a:ephemeral_disk {
            a:count = 2             | b:volume "data" {        | a:count = 2, b:volume "data" {
            a:shutdown_delay = "0s" | a:count = 2              | a:count = 2
            a:shutdown_delay = "5s" | a:shutdown_delay = "20s" | a:shutdown_delay = "20s", a:shutdown_delay = "20s"
            db:count = 2            | db:restart { delay = 1   | db:restart { delay = 1
            """)
    void theAdviceOfAllRoundsFitsTogether(String first, String second, String standing) {
        List<JobTried> checked = AdviceCheck.apply(List.of(round(first), round(second)));

        assertThat(checked).flatMap(JobTried::advice).map(Advice::why).containsExactly(standing.split(", ", -1));
        assertThat(AdviceCheck.apply(checked)).isEqualTo(checked);
    }

    @Test
    void aTaskThatKeepsCrashingIsNotRestartedSooner() {
        JobTried looping = round("a:memory = 1", FindingType.RESTART_LOOP.finding("It loops."));

        assertThat(AdviceCheck.apply(List.of(round("a:restart { delay = 1"), looping)))
                .flatMap(JobTried::advice)
                .isEqualTo(looping.advice());
    }

    /** @param advice a group and a line. Group {@code db} has data */
    private static JobTried round(String advice, Finding... findings) {
        return new JobTried(
                "any",
                Verdict.FAILED,
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(new Advice("", advice, "group \"" + advice.replace(":", "\" {\n  ") + "\n}")),
                Optional.of(new JobTried.Details(
                        "job",
                        "",
                        List.of(),
                        List.of(),
                        List.of(findings),
                        List.of(new JobTried.Single("db", Duration.ZERO, true, Optional.of(true))))));
    }
}
