package io.nonet.trial.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.SavedRounds;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges rounds that real clusters have recorded again. {@code docs/internals/extending.md} says how to add one. */
class PinnedVerdictsTest {
    @ParameterizedTest
    @MethodSource("io.nonet.trial.internal.round.SavedRounds#names")
    void aRoundKeepsItsVerdict(String name) throws IOException {
        List<String> pinned = Files.readAllLines(SavedRounds.FOLDER.resolve("verdicts.txt")).stream()
                .filter(line -> line.startsWith(name + ": "))
                .toList();

        assertThat(RoundJudge.verdicts(SavedRounds.read(name)))
                .map(verdict -> line(name, verdict))
                .isEqualTo(pinned);
    }

    /** The column must not say that requests may fail where that has failed the job, nor the opposite. */
    @ParameterizedTest
    @MethodSource("io.nonet.trial.internal.round.SavedRounds#names")
    void whatMayFailAgreesWithTheVerdict(String name) throws IOException {
        RoundRecord round = SavedRounds.read(name);

        for (JobTried verdict : RoundJudge.verdicts(round)) {
            boolean noneMay = RoundJudge.mayFail(round, verdict).startsWith("none");
            if (verdict.verdict() == Verdict.PASSED && verdict.failedRequests().orElse(0) > 0) {
                assertThat(noneMay).isFalse();
            } else if (FindingType.FAILED_REQUESTS.isIn(verdict)) {
                assertThat(noneMay).isEqualTo(round.impact().kind() != Kind.CRASH);
            }
        }
    }

    /** A round is saved only from a test that runs its disturbance on a cluster. */
    @Test
    void eachDisturbanceHasARound() throws IOException {
        Set<String> saved = new TreeSet<>();
        for (String name : SavedRounds.names()) {
            saved.add(SavedRounds.read(name).disturbance());
        }

        assertThat(saved)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Disturbance.values()).map(Disturbance::label).toList());
    }

    /** What a verdict says, without its wording. */
    static String line(String name, JobTried verdict) {
        Details details = verdict.details().orElseThrow();
        return "%s: job %s %s; findings %s; advice %s; singles %s; %d of %d requests failed; %d asked, %d not checked"
                .formatted(
                        name,
                        details.job(),
                        verdict.verdict(),
                        verdict.findings().stream()
                                .map(finding -> finding.kind() + " " + finding.id())
                                .toList(),
                        verdict.advice().stream().map(Advice::stanza).toList(),
                        details.singles().stream()
                                .map(single -> (single.cameBack() ? "back" : "gone")
                                        + single.withData()
                                                .map(kept -> kept ? " with data" : " without data")
                                                .orElse(""))
                                .toList(),
                        verdict.failedRequests().orElse(0),
                        verdict.requests().orElse(0),
                        details.asked().size(),
                        details.notChecked().size());
    }
}
