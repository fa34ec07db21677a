package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Finding;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ResultsTest {
    /** {@code UNCHECKED} stands for a job that came back, not checked. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            PASSED PASSED,       , PASSED
            PASSED UNCHECKED,    , INCONCLUSIVE
            UNCHECKED UNCHECKED, , INCONCLUSIVE
            PASSED VACUOUS,      , INCONCLUSIVE
            INCONCLUSIVE FAILED, , FAILED
            '',                  , VACUOUS
            '',            FAILED, FAILED
            PASSED,        FAILED, INCONCLUSIVE
            PASSED,  INCONCLUSIVE, INCONCLUSIVE
            PASSED SKIPPED,      , INCONCLUSIVE
            SKIPPED,       FAILED, FAILED
            """)
    void saysYesOnlyIfSomethingWasAskedAndNothingIsUnknown(String results, Verdict ending, Verdict verdict) {
        TrialResult result = Results.of(
                Stream.of(results.split(" ", -1))
                        .filter(word -> !word.isEmpty())
                        .map(ResultsTest::tried)
                        .toList(),
                Stream.ofNullable(ending)
                        .map(early -> new Ending(early, "because"))
                        .toList(),
                List.of(),
                List.of(),
                Substitutes.NONE);

        assertThat(result.verdict()).isEqualTo(verdict);
        if (verdict != Verdict.PASSED) {
            assertThatThrownBy(result::requireSurvived)
                    .isInstanceOf(AssertionError.class)
                    .isInstanceOfSatisfying(
                            Judged.class, error -> assertThat(error.verdict()).isEqualTo(verdict));
        }
    }

    /** A note of the cluster, of a disturbance that was survived, and of the job file. */
    @ParameterizedTest
    @EnumSource(FindingType.class)
    void aNoteAllowsAPassUnlessItIsAGap(FindingType type) {
        Finding note = type.finding("why");
        if (type.gravity() == Gravity.DOUBT || type.gravity().isFailure() || type == FindingType.NEEDED_HELP) {
            assertThat(type.gravity().isFailure() || FindingType.isGap(note)).isTrue();
            return;
        }
        boolean isGap = type.gravity() == Gravity.GAP;
        JobTried passed = tried("PASSED");
        Substitutes ofFile = new Substitutes(false, List.of(), List.of(), List.of(note));

        assertThat(List.of(
                        Results.of(List.of(passed), List.of(), List.of(), List.of(note), Substitutes.NONE),
                        Results.of(
                                List.of(Findings.with(passed, note)),
                                List.of(),
                                List.of(),
                                List.of(),
                                Substitutes.NONE),
                        Results.of(List.of(passed), List.of(), List.of(), List.of(), ofFile)))
                .allSatisfy(result -> {
                    assertThat(result.verdict()).isEqualTo(isGap ? Verdict.INCONCLUSIVE : Verdict.PASSED);
                    assertThat(result.otherFindings().contains(note)).isEqualTo(isGap);
                });
    }

    @Test
    void whatWasAskedForAndNotDoneForbidsAYesAndIsNamed() {
        for (List<Ending> endings : List.of(List.<Ending>of(), List.of(new Ending(Verdict.PASSED, "healthy")))) {
            List<JobTried> results = endings.isEmpty() ? List.of(tried("PASSED")) : List.of();

            TrialResult result = Results.of(
                    results,
                    endings,
                    List.of(FindingType.INCONCLUSIVE.finding("b.nomad was not tried")),
                    List.of(),
                    Substitutes.NONE);

            assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
            assertThat(result.reason()).contains("b.nomad");
        }
    }

    private static JobTried tried(String word) {
        boolean unchecked = word.matches("UNCHECKED|SKIPPED");
        List<Finding> findings = unchecked
                ? List.of((word.equals("SKIPPED") ? FindingType.SKIPPED : FindingType.NOT_CHECKED).finding(""))
                : List.of();
        return new JobTried(
                "killed-task",
                unchecked ? Verdict.INCONCLUSIVE : Verdict.valueOf(word),
                "because",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new Details("job", "file", List.of(), List.of(), findings, List.of())));
    }
}
