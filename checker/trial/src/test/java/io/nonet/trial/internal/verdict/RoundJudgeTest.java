package io.nonet.trial.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.RoundRecorded;
import io.nonet.observe.Redaction;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.SavedRounds;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.TestingGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounds that are made up, for what takes long to get from a cluster. */
class RoundJudgeTest {
    private static final long SECOND = 1_000_000_000;
    private static final String SECRET = "only-in-the-job-file";

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 6})
    void anAcceptedOutageExcusesCallersAtAnyDepth(int depth) {
        assertThat(RoundJudge.verdicts(chain(depth, 10)).get(0).verdict()).isEqualTo(Verdict.PASSED);
        assertThat(RoundJudge.verdicts(chain(depth, 50)).get(0).verdict())
                .as("long after the outage")
                .isEqualTo(Verdict.FAILED);
    }

    @Test
    void aSavedRoundHasNoValuesOfTheJobAndTheSameVerdict() {
        RoundRecord round = chain(2, 50);

        RoundRecorded saved = RoundJson.write(round, Redaction.PRIVATE_KEYS);

        assertThat(saved.toString() + round).doesNotContain(SECRET);
        assertThat(RoundJudge.verdicts(RoundJson.read(saved))).isEqualTo(RoundJudge.verdicts(round));
    }

    @Test
    void aSavedRoundKeepsSecretNamesApart() {
        RoundRecorded saved = RoundJson.write(chain(2, 10), Redaction.of(List.of("tier0", "tier1", "tier2")));

        assertThat(saved.toString()).doesNotContain("tier0", "tier1", "tier2");
        assertThat(RoundJson.read(saved).groups())
                .map(seen -> seen.group().name())
                .doesNotHaveDuplicates();
        assertThat(RoundJudge.verdicts(RoundJson.read(saved)).get(0).verdict()).isEqualTo(Verdict.PASSED);
    }

    @ParameterizedTest
    @CsvSource({
        "lost-consul-leader.SurvivalScenario.survivesEachDisturbance,true",
        "drained-client.SurvivalScenario.survivesEachDisturbance,false",
        "lost-consul-agent.TrialScopeIT.aFaultThatEndsBeforeItsTimeShowsNothing,false"
    })
    void jobsAreUntouchedOnlyIfAFaultHasLastedAndNoTaskNoticedIt(String round, boolean expected) throws IOException {
        assertThat(Recovery.whatTouched(SavedRounds.read(round)).isEmpty()).isEqualTo(expected);
    }

    @Test
    void anInstanceThatIsReplacedThoughNoTaskWasHitIsAFailure() {
        JobTried verdict = afterLostLeader(List.of("a"), List.of("b"));

        assertThat(verdict.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(verdict.findings()).map(Finding::id).containsExactly("replaced");
    }

    @Test
    void twoAllocationsOfOneNameAreOnlyNoted() {
        assertThat(afterLostLeader(List.of("a", "b"), List.of("a", "b")).findings())
                .filteredOn(finding -> finding.id().equals("duplicate-name"))
                .map(Finding::kind)
                .containsExactly(Finding.NOTE);
        assertThat(afterLostLeader(List.of("a"), List.of("a")).findings())
                .map(Finding::id)
                .doesNotContain("duplicate-name", "replaced");
    }

    /** Takes the ids of the allocations, which all have one name. */
    private static JobTried afterLostLeader(List<String> before, List<String> after) {
        Group group = TestingGroups.group("'Tasks':[{'Name':'main'}]");
        GroupRecord seen = new GroupRecord(
                group,
                Optional.empty(),
                false,
                running(before),
                running(after),
                running(after),
                true,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new DiskRecord(Map.of(), List.of(), false, Set.of(), Optional.empty()));
        return RoundJudge.verdicts(round(Impact.of(Kind.INDIRECT), List.of(), List.of(seen)))
                .get(0);
    }

    private static List<Allocation> running(List<String> ids) {
        return ids.stream()
                .map(id -> TestingJob.allocation(id.repeat(8), "g", "running", "running"))
                .toList();
    }

    /** A drain in which each tier looks up the next. The last is single, and down from 9 s to 11 s. One request to the first fails. */
    private static RoundRecord chain(int depth, int failedAt) {
        JobModel job = JobReader.read(TestingJob.job(IntStream.rangeClosed(0, depth)
                .mapToObj(i -> """
                        {'Name':'tier%1$d',
                         'Services':[{'Name':'tier%1$d','PortLabel':'http','Tags':['%3$s'],
                           'Checks':[{'Type':'http','Body':'%3$s','Header':{'Key':['%3$s']}}]}],
                         'Tasks':[{'Name':'a','Meta':{'a':'%3$s'},'Config':{'args':['%3$s']},'Env':{'NEXT':'%3$s@tier%2$d.service.consul'},
                           'Templates':[{'EmbeddedTmpl':'%3$s {{ keyOrDefault `a` `%3$s` }}'}]}]}""".formatted(i, i + 1, SECRET))
                .collect(Collectors.joining(","))));
        List<GroupRecord> groups = IntStream.rangeClosed(0, depth)
                .mapToObj(i -> new GroupRecord(
                        Group.of(job, job.groups().get(i), i == depth ? 1 : 2, "1.6.3"),
                        Optional.empty(),
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        true,
                        Optional.of(new Span(9 * SECOND, 11 * SECOND, Duration.ofSeconds(2)))
                                .filter(any -> i == depth),
                        Optional.empty(),
                        List.of(),
                        new DiskRecord(Map.of(), List.of(), false, Set.of(), Optional.empty())))
                .toList();
        List<Answered> requests = IntStream.range(0, 60)
                .mapToObj(i -> new Answered(
                        "a",
                        i * SECOND,
                        Duration.ofMillis(1),
                        "",
                        Optional.of("502").filter(any -> i == failedAt)))
                .toList();
        ServiceProbe probe =
                ServiceProbe.ofChecks(List.of(groups.get(0).group())).get(0);
        return round(
                Impact.of(Kind.GRACEFUL, DisturbanceEffect.DRAINS),
                List.of(new RoundRecord.Traffic(
                        new Requests(probe, requests, 0, 60 * SECOND),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false)),
                groups);
    }

    private static RoundRecord round(Impact impact, List<RoundRecord.Traffic> traffic, List<GroupRecord> groups) {
        return new RoundRecord(
                "made-up",
                impact,
                new Limits(
                        Duration.ofSeconds(3),
                        Duration.ZERO,
                        Optional.of(Duration.ofMinutes(1)),
                        Set.of(),
                        false,
                        false),
                "it happened",
                Optional.empty(),
                Optional.empty(),
                traffic,
                Map.of(),
                List.of(new JobRecord(
                        groups.get(0).group().job(),
                        "shop.nomad",
                        Substitutes.NONE,
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Duration.ZERO,
                        List.of(),
                        groups,
                        List.of(),
                        List.of())),
                Optional.empty(),
                Optional.empty());
    }
}
