package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.SavedRounds;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarmfulReleaseTest {
    /** Its single instance was down for seconds, and would have been until Nomad's deadline of ten minutes. */
    private static final String CUT_SHORT =
            "unstartable-release.BadReleasesIT.aSingleInstanceSurvivesIfNomadGoesBackAndItsOutageIsComputed";

    @ParameterizedTest
    @CsvSource({"5,FAILED", "11,PASSED"})
    void theLimitOfAnOutageHoldsForTheComputedTime(int minutes, Verdict expected) throws IOException {
        RoundRecord saved = SavedRounds.read(CUT_SHORT);
        RoundRecord limited = new RoundRecord(
                saved.disturbance(),
                saved.impact(),
                new Limits(
                        Duration.ofSeconds(3),
                        Duration.ZERO,
                        Optional.of(Duration.ofMinutes(minutes)),
                        Set.of(),
                        false,
                        false),
                saved.evidence(),
                saved.troubles(),
                saved.check(),
                saved.traffic(),
                saved.servicesDown(),
                saved.jobs(),
                saved.timeZero(),
                Optional.empty());

        assertThat(RoundJudge.verdicts(limited)).map(JobTried::verdict).containsExactly(expected);
    }

    /** Job shop has two groups with services, which served throughout, and a single worker, which was lost. */
    @Test
    void aLostWorkerIsNoOutageOfTheServicesBesideIt() throws IOException {
        RoundRecord round = SavedRounds.read("unstartable-release.three-groups-and-a-system-job");
        List<JobTried> verdicts = RoundJudge.verdicts(round);

        assertThat(verdicts.get(0).longestSilence().orElseThrow()).isLessThan(Duration.ofSeconds(2));
        assertThat(verdicts).map(one -> RoundJudge.mayFail(round, one)).containsOnly("none (no crash)");
    }

    @Test
    void theTableHasTheComputedTime() throws IOException {
        JobTried verdict = RoundJudge.verdicts(SavedRounds.read(CUT_SHORT)).get(0);

        assertThat(verdict.longestSilence().orElseThrow()).isBetween(Duration.ofSeconds(590), Duration.ofSeconds(630));
        assertThat(verdict.backAfter().orElseThrow()).isBetween(Duration.ofSeconds(590), Duration.ofSeconds(630));
    }
}
