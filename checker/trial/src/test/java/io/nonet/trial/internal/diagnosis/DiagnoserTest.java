package io.nonet.trial.internal.diagnosis;

import static io.nonet.trial.internal.diagnosis.ExampleResults.advice;
import static io.nonet.trial.internal.diagnosis.ExampleResults.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Subject;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.SavedRounds;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DiagnoserTest {
    private static final Finding OUTAGE = FindingType.OUTAGE.finding("a silence");
    private static final Finding OF_A_SINGLE = FindingType.SINGLE_DOWNTIME.finding("of one");

    @Test
    void problemsComeOnceAndTheWorstFirst() {
        Finding loss = in("db", FindingType.UNUSED_VOLUME, "a loss");

        List<Problem> problems = problems(
                failed("killed-task", OUTAGE, OF_A_SINGLE, loss, in("db", FindingType.UNMOUNTED_VOLUME, "a risk")),
                failed("changed-key", OUTAGE, OF_A_SINGLE, FindingType.TEMPLATE_RESTART.finding("why")),
                failed("lost-client", OUTAGE, FindingType.UNHEALTHY.finding("a lack")),
                failed("rolling-update", OUTAGE, OF_A_SINGLE, loss, in("web", FindingType.UNMOUNTED_VOLUME, "a risk")));

        assertThat(problems)
                .map(problem -> problem.severity() + " " + problem.disturbances())
                .containsExactly(
                        "LOSES_DATA [killed-task, rolling-update]",
                        "NEVER_RECOVERS [lost-client]",
                        "DATA_AT_RISK [rolling-update]",
                        "AVOIDABLE_OUTAGE [changed-key]",
                        "SINGLE_DOWNTIME [killed-task, rolling-update]");
    }

    @Test
    void causesAreOneByTheirSubjectAndNotByTheirWords() {
        Finding first = in("web1", FindingType.TASK_ENDED, "It ended.");
        Finding second = in("web2", FindingType.TASK_ENDED, "It ended.");

        List<Problem> problems = problems(
                failed("one", OUTAGE, first),
                failed("two", OUTAGE, second),
                failed("three", OUTAGE, in("web1", FindingType.TASK_ENDED, "Other words.")));

        assertThat(problems).map(Problem::causes).containsExactly(List.of(first), List.of(second));
    }

    @Test
    void theHangOfASingleInstanceIsKeptApartFromWhatItDoesToAnotherGroup() {
        Advice watch = advice("db CHECK_RESTART");
        Finding cause = FindingType.ADDRESS_IN_ENV.finding("an address");

        List<Problem> problems = problems(failed(
                "hung-task",
                List.of(watch),
                FindingType.HANGS.finding("a hang"),
                FindingType.UNWATCHED_TASK.finding("no watch"),
                OUTAGE,
                OF_A_SINGLE,
                cause));

        assertThat(problems).map(Problem::changes).containsExactly(List.of(), List.of(watch));
        assertThat(problems.get(0).causes()).containsExactly(cause);
    }

    @Test
    void anAcceptedFailureIsNoProblem() {
        JobTried both = failed("killed-task", OUTAGE, FindingType.WRITES_LOST.finding("a loss"));

        assertThat(Diagnoser.of(List.of(both), List.of(), (result, failure) -> failure.equals(OUTAGE))
                        .problems())
                .map(Problem::finding)
                .containsExactly(OUTAGE);
    }

    @Test
    void onlyAnOutageWithoutACauseIsOfferedForAcceptance() {
        assertThat(problems(failed("one", OUTAGE)).get(0).remedy().orElseThrow())
                .contains("--max-outage");
        assertThat(problems(failed("one", OUTAGE, FindingType.TASK_ENDED.finding("why")))
                        .get(0)
                        .remedy())
                .isEmpty();
    }

    @Test
    void aServiceWithoutACheckIsNotBlamedForIt() {
        ExampleRound round = new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.DRAINS).unreadyFor(2);
        JobTried checked = round.verdict();
        JobTried unchecked =
                round.group("'Services':[{'Name':'web','PortLabel':'http'}]").verdict();

        assertThat(problems(checked)).flatMap(Problem::causes).map(Finding::id).containsExactly("early-check");
        assertThat(problems(unchecked))
                .flatMap(Problem::causes)
                .map(Finding::id)
                .containsExactly("missing-check");
    }

    @ParameterizedTest
    @CsvSource({
        "EARLY_CHECK, 1, SINGLE_DOWNTIME, 0",
        "EARLY_CHECK, 15, AVOIDABLE_OUTAGE, 1",
        "MISSING_CHECK, 15, SINGLE_DOWNTIME, 0"
    })
    void beingListedEarlyExplainsDowntimeOnlyIfItIsMostOfIt(
            FindingType cause, int seconds, Severity severity, int causes) {
        Finding early = cause.finding("too early", Duration.ofSeconds(seconds));

        Problem problem = problems(failed("one", OUTAGE, OF_A_SINGLE, early)).get(0);

        assertThat(problem.severity()).isEqualTo(severity);
        assertThat(problem.causes()).filteredOn(early::equals).hasSize(causes);
    }

    @Test
    void aFailedStartLeadsTheAssertionOnce() {
        Evidence seen = new Evidence(
                Evidence.START,
                List.of(FindingType.NOT_STARTED.finding("no port")),
                List.of(),
                Optional.empty(),
                Optional.of("app.log"));
        Problem start = new Problem(
                Severity.DOES_NOT_START,
                Subject.ofJob("shop"),
                "shop.nomad",
                "does not start",
                List.of(seen),
                List.of(),
                Optional.empty(),
                List.of(advice("web MEMORY")),
                Optional.empty());

        TrialResult result = new Ending(Verdict.FAILED, "the reason", FindingType.NOT_STARTED, List.of(start, start))
                .result(List.of(failed("one", OUTAGE)), List.of());

        assertThatThrownBy(result::requireSurvived)
                .message()
                .containsOnlyOnce("no port")
                .containsSubsequence("no port", "web MEMORY", "app.log", "a silence", "the reason");
    }

    @ParameterizedTest
    @MethodSource("io.nonet.trial.internal.round.SavedRounds#files")
    void itHasEachFailureAndAllAdviceThatStands(Path file) throws IOException {
        TrialResult result = new Ending(Verdict.FAILED, "because").result(judged(file), List.of());
        List<Problem> problems = result.diagnosis().problems();
        List<Advice> changes = new ArrayList<>(result.diagnosis().otherChanges());
        problems.forEach(problem -> changes.addAll(problem.changes()));

        assertThat(problems)
                .flatMap(Problem::evidence)
                .flatMap(Evidence::findings)
                .containsAll(result.disturbances().stream()
                        .flatMap(one -> one.findings().stream())
                        .filter(finding -> finding.kind().equals(Finding.FAILURE))
                        .toList());
        assertThat(changes)
                .allMatch(change -> change.edit().isPresent())
                .map(Advice::lines)
                .hasSameElementsAs(result.disturbances().stream()
                        .flatMap(one -> one.advice().stream())
                        .map(Advice::lines)
                        .toList());
    }

    @Test
    void aReleaseAndItsRollbackShowOneProblemInTheNewFile() throws IOException {
        Path file = SavedRounds.files().stream()
                .filter(one -> one.endsWith("renamed-column.json.gz"))
                .findFirst()
                .orElseThrow();

        assertThat(Diagnoser.of(judged(file)).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.location().orElseThrow().file()).endsWith("renamed-column.nomad");
            assertThat(problem.subject().group()).contains("web");
        });
    }

    private static List<JobTried> judged(Path file) throws IOException {
        return SavedRounds.readAll(file).stream()
                .flatMap(round -> RoundJudge.verdicts(round).stream())
                .toList();
    }

    private static List<Problem> problems(JobTried... tried) {
        return Diagnoser.of(List.of(tried)).problems();
    }

    private static Finding in(String group, FindingType type, String text) {
        Subject subject = new Subject("shop", Optional.of(group), Optional.empty(), Optional.empty());
        return new Finding(
                type.id(),
                type.finding(text).kind(),
                text,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(subject));
    }
}
