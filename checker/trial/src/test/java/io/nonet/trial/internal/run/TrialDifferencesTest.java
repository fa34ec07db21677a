package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialDifferencesTest {
    private final TrialDifferences differences = new TrialDifferences();

    @ParameterizedTest
    @CsvSource({"docker,other,true,true", "docker,same,true,false", "docker,other,false,false", "exec,other,true,false"
    })
    void thePullBearsOnAnOutageThatEndsOnAnotherClient(String driver, String client, boolean wasDown, boolean bears) {
        Allocation old = TestingJob.allocation("aaaaaaaa", "g", "same", "running", Map.of());
        Allocation next = TestingJob.allocation("bbbbbbbb", "g", client, "running", Map.of());
        Optional<Span> down =
                wasDown ? Optional.of(new Span(0, 9_000_000_000L, Duration.ofSeconds(9))) : Optional.empty();
        add(new TestingRound(Impact.of(Kind.CRASH))
                .group(group(driver), List.of(old), List.of(old, next), down, TestingRound.NO_FILES)
                .record());

        assertThat(differences.bearingOn(Verdict.FAILED).contains(KnownDifference.IMAGE_PULL))
                .isEqualTo(bears);
    }

    @Test
    void whatAStockClientRefusesBearsOnAPass() {
        differences.addJob(job("exec", ""));
        differences.addJob(job("docker", "'volumes':['local/a:/a']"));
        assertThat(differences.bearingOn(Verdict.PASSED)).isEmpty();

        differences.addJob(job("raw_exec", ""));
        differences.addJob(job("docker", "'volumes':['/srv/a:/a']"));
        assertThat(differences.bearingOn(Verdict.PASSED))
                .containsExactly(KnownDifference.RAW_EXEC, KnownDifference.BIND_MOUNTS);
        assertThat(differences.bearingOn(Verdict.FAILED)).isEmpty();
    }

    private void add(RoundRecord round) {
        differences.addRound(round, RoundJudge.verdicts(round));
    }

    private static Group group(String driver) {
        return TestingGroups.of(job(driver, ""), 2, "1.6.3");
    }

    private static JobSpec job(String driver, String settings) {
        return TestingJob.job(
                "{'Name':'g','Tasks':[{'Name':'t','Driver':'" + driver + "','Config':{" + settings + "}}]}");
    }
}
