package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.ExampleRound.Flag;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Sighting;
import io.nonet.trial.internal.round.TestingDisks;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One instance, a volume, and Traefik's tags. */
class TypicalJobTest {
    @ParameterizedTest
    @CsvSource({"1, true, PASSED", "1, false, FAILED", "2, true, FAILED"})
    void recoveryExcusesOnlyASingleInstance(int count, boolean recovery, Verdict expected) {
        assertThat(drain(count).with(Flag.RECOVERY, recovery).verdict().verdict())
                .isEqualTo(expected);
    }

    @Test
    void recoveryExcusesNothingButDowntime() {
        assertThat(List.of(
                        drain(1).lostWrites(5),
                        drain(1).with(Flag.UNHEALTHY),
                        drain(1).with(Flag.STILL_FAILING),
                        drain(1).maxOutage(3)))
                .map(round -> round.with(Flag.RECOVERY).verdict().verdict())
                .containsOnly(Verdict.FAILED);
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/radicale/collections, FAILED",
        "/root/.local/share/app, FAILED",
        "/var/lib/nginx/body, INCONCLUSIVE",
        "/var/cache/app, INCONCLUSIVE",
        "/tmp/app, INCONCLUSIVE",
        "/app/logs, INCONCLUSIVE"
    })
    void anEmptyVolumeFailsOnlyBesideAFolderForData(String created, Verdict expected) {
        JobTried result = drain(1).disks(TestingDisks.withEmptyVolume(created))
                .with(Flag.RECOVERY)
                .verdict();

        assertThat(result.verdict()).isEqualTo(expected);
        assertThat(result.advice()).as("a guess is no instruction").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"traefik.enable=true, 20s", "traefik.enable=false, 5s", "web, 5s"})
    void theDelayOutlastsTraefiksPolling(String tag, String delay) {
        JobTried result = drain(2).group(ExampleRound.WEB.replace("'Name'", "'Tags':['" + tag + "'],'Name'"))
                .verdict();

        assertThat(result.advice()).anyMatch(change -> change.lines().contains("shutdown_delay = \"" + delay));
    }

    @Test
    void anAddressInTheEnvironmentGetsNoNoop() {
        JobTried result = drain(2).group(
                        "'Tasks':[{'Name':'t','Templates':[{'EmbeddedTmpl':'{{ service `db` }}','Envvars':true}]}]")
                .events("t Restart Signaled=Template re-rendered")
                .verdict();

        assertThat(FindingType.ADDRESS_IN_ENV.isIn(result)).isTrue();
        assertThat(result.toString()).doesNotContain("noop");
    }

    @Test
    void aCrashGetsItsCauseAndNoRetry() {
        JobTried result = new ExampleRound(Kind.GRACEFUL, Trait.UPDATES)
                .failing(3, 3.05)
                .events("t Terminated=OOM Killed")
                .verdict();

        assertThat(FindingType.RETRY.isIn(result)).isFalse();
        assertThat(result.advice().get(0).lines()).contains("memory = 600");
    }

    @Test
    void aTaskInALoopHasNotComeBack() {
        JobTried result =
                drain(1).with(Flag.RECOVERY).saw(new Sighting.Looping("g", "t")).verdict();

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.details().orElseThrow().singles())
                .map(JobTried.Single::cameBack)
                .containsExactly(false);
    }

    private static ExampleRound drain(int count) {
        return new ExampleRound(Kind.GRACEFUL, Trait.DRAINS)
                .job("service", count)
                .events("t Started")
                .failing(1, 9);
    }
}
