package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.jobs.testing.TestingCluster;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.ExampleRound.Flag;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.rules.WithoutRound;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SafetyViolationsTest {
    private static final List<Disturbance> ROUND = List.of(Disturbance.KILLED_TASK);
    private static final JobTried LOSS =
            new ExampleRound(Kind.CRASH).lostWrites(5).verdict();
    private static final JobTried EXCUSED =
            new ExampleRound(Kind.GRACEFUL).failing(3, 4).with(Flag.TROUBLE).verdict();

    @TempDir
    private Path folder;

    static List<ExampleRound> excuses() {
        return List.of(
                new ExampleRound(Kind.INDIRECT).with(Flag.TROUBLE),
                new ExampleRound(Kind.CRASH).events("t Driver=Downloading image"),
                new ExampleRound(Kind.INDIRECT, DisturbanceEffect.MAKES_UP_VALUES));
    }

    @ParameterizedTest
    @MethodSource("excuses")
    void anExcuseCoversAMissedDeadlineButNoLostWrite(ExampleRound round) {
        assertThat(round.with(Flag.UNHEALTHY).verdict().verdict()).isEqualTo(Verdict.INCONCLUSIVE);

        JobTried result = round.lostWrites(5).verdict();

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.reason()).contains("5 lost");
    }

    @ParameterizedTest
    @CsvSource({"'t Started, t Terminated=0', FAILED", "t Started, INCONCLUSIVE"})
    void troubleExplainsThatWorkBeganAgainButNotThatItWasDoneTwice(String firstRun, Verdict expected) {
        JobTried result = new ExampleRound(Kind.INDIRECT)
                .job("batch", 1)
                .events(firstRun, "t Started, t Terminated=0")
                .with(Flag.TROUBLE, Flag.NO_REQUESTS)
                .verdict();

        assertThat(result.verdict()).isEqualTo(expected);
    }

    @Test
    void aFailedControlExcusesNoLostWrite() {
        assertThat(BaselineRun.notRun("Nomad 9", "no room").judge(LOSS)).isEqualTo(LOSS);
    }

    @Test
    void theExcuseOfOneJobDoesNotDiscardTheLossOfAnother() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            assertThat(record(agents, EXCUSED, LOSS))
                    .map(JobTried::verdict)
                    .containsExactly(Verdict.INCONCLUSIVE, Verdict.FAILED);
        }
    }

    @Test
    void anAttemptThatIsRepeatedStaysInTheReport() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            assertThat(record(agents, EXCUSED)).isEmpty();
            assertThat(agents.cluster().timeline().snapshot().values(Step.class))
                    .anyMatch(step -> step.isWarning() && step.description().contains(EXCUSED.reason()));
        }
    }

    @Test
    void theReadingsOfARoundThatBrokeOffShowItsLossUnlessThatIsOfACache() {
        RoundRecord round = new ExampleRound(Kind.CRASH).lostWrites(5).record();
        var groups = List.of(round.groups().get(0).group());
        var readings = Map.of(
                round.traffic().get(0).probe(), round.traffic().get(0).writes().orElseThrow());
        Limits withCache =
                new Limits(Duration.ofSeconds(3), Duration.ZERO, Optional.empty(), Set.of("web"), false, false);

        assertThat(WithoutRound.lostWrites(groups, readings, Limits.DEFAULT))
                .hasSize(1)
                .isSubsetOf(LOSS.findings());
        assertThat(WithoutRound.lostWrites(groups, readings, withCache)).isEmpty();
    }

    @Test
    void aFailureAfterARefusedCallIsInconclusiveAndAPassStays() {
        RefusedCalls refused = new RefusedCalls(List.of("db.example.com:5432"));
        try (TestingCluster agents = new TestingCluster(folder)) {
            List<JobTried> results = record(agents, refused, LOSS, new ExampleRound(Kind.GRACEFUL).verdict());

            assertThat(results).map(JobTried::verdict).containsExactly(Verdict.INCONCLUSIVE, Verdict.PASSED);
            assertThat(results.get(0).reason()).contains("--allow db.example.com", "5 lost");
        }
    }

    private static List<JobTried> record(TestingCluster agents, JobTried... verdicts) {
        return record(agents, RefusedCalls.NONE, verdicts);
    }

    private static List<JobTried> record(TestingCluster agents, RefusedCalls refused, JobTried... verdicts) {
        ResultLog log = new ResultLog(
                new TrialRequest.Builder(List.of(new JobFile("shop.nomad", "job \"shop\" {}"))).build(),
                new DisturbanceQueue(ROUND, List.of()),
                TrialCluster.of(agents.cluster()),
                agents.cluster().topology(),
                () -> refused,
                true,
                result -> result,
                ClusterTrial::runBaseline);
        log.add(ROUND, List.of(verdicts), any -> "none");
        return log.results();
    }
}
