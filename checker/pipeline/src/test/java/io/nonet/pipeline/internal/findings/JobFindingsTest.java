package io.nonet.pipeline.internal.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.pipeline.internal.repository.Reasons;
import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.TestingResults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How results become findings with lines, and which of them count. */
class JobFindingsTest {
    private static final String JOB = """
            # The shop.
            job "web" {
              update {
                max_parallel = 2
              }
              group "web" {
                count = 2
                service {
                  port = "http"
                }
                task "web" {
                  resources {
                    memory = 1
                  }
                }
              }
            }
            """;

    private static final Advice ONE_AT_A_TIME = new Advice(
            "update",
            "Why.",
            "group \"web\" {\n  update {\n    max_parallel = 1\n  }\n}",
            Optional.empty(),
            Optional.empty());

    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.write("web.nomad", JOB);
    }

    @Test
    void adviceLeadsToTheAttributeThatItWouldChange() {
        JobReport report = tried("", Verdict.FAILED, failed("rolling-update", "outage", ONE_AT_A_TIME));

        assertThat(report.status()).isEqualTo(Status.FAILED);
        assertThat(report.findings().get(0).place()).isEqualTo(new Place("web.nomad", 4));
    }

    @Test
    void aFindingWithoutAdviceIsAtItsBlockWhateverItsWords() {
        Finding outage = Findings.at(new Origin("", "web.nomad", 8), FindingType.OUTAGE.finding("See line 13."));

        JobReport report = tried("", Verdict.FAILED, result("lost-client", Verdict.FAILED, List.of(outage), List.of()));

        assertThat(report.findings().get(0).places()).containsExactly(new Place("web.nomad", 8));
    }

    @ParameterizedTest
    @CsvSource({
        "MISSING_SERVICE, It is reworded., ACCEPTED",
        "INCONCLUSIVE, It looks up db which nobody provides., INCONCLUSIVE"
    })
    void theTypeOfAnEarlyEndDecidesWhetherItIsAcceptedAndNotItsWords(FindingType type, String words, Status status) {
        TrialResult result = new Ending(Verdict.INCONCLUSIVE, words, type).result(List.of(), List.of());

        assertThat(report("{finding: missing-service, reason: So.}", result).status())
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web.nomad:7,5-10: Unsupported argument                                            | 7
            Task group web: Task web validation failed: minimum MemoryMB value is 10; got 1   | 13
            port label "http" referenced by services web does not exist                       | 9
            something else                                                                    | 2
            """)
    void aMessageLeadsToTheLineThatItIsAbout(String message, int line) {
        assertThat(refused(message).findings().get(0).place().line()).isEqualTo(line);
    }

    @Test
    void aChangedLineComesBeforeAGuessButNotBeforeTheParser() {
        repository.commit();
        repository.write("web.nomad", JOB.replace("The shop", "A comment").replace("count = 2", "count = 0"));

        assertThat(refused("port label \"http\"").findings().get(0).places())
                .extracting(Place::line)
                .startsWith(7, 9);
        assertThat(refused("web.nomad:13,1-2: Wrong").findings().get(0).place().line())
                .isEqualTo(13);
    }

    @Test
    void acceptsAFindingOnlyInItsDisturbance() {
        String accept = "{finding: outage, against: lost-client, reason: One instance.}";

        assertThat(tried(accept, Verdict.FAILED, failed("lost-client", "outage"))
                        .status())
                .isEqualTo(Status.ACCEPTED);
        assertThat(tried(accept, Verdict.FAILED, failed("lost-client", "writes-lost"))
                        .status())
                .isEqualTo(Status.FAILED);
        JobReport both =
                tried(accept, Verdict.FAILED, failed("lost-client", "outage"), failed("killed-task", "outage"));
        assertThat(both.steps().stream().map(both::status)).containsExactly(Status.ACCEPTED, Status.FAILED);
    }

    @Test
    void theAcceptedFailureOfOneServiceDoesNotCoverThatOfAnother() {
        List<Finding> outages = Stream.of("web", "web-2")
                .map(name -> FindingType.OUTAGE.finding("service " + name + " was down"))
                .toList();

        JobReport report = tried(
                "{finding: outage, text: service web, reason: So.}",
                Verdict.FAILED,
                result("lost-client", Verdict.FAILED, outages, List.of()));

        assertThat(report.findings())
                .extracting(JobFinding::text, JobFinding::isOpen)
                .containsExactly(tuple("service web-2 was down", true), tuple("service web was down", false));
    }

    @Test
    void anAcceptedErrorOfTheParserMayMoveButHidesNoOther() {
        String old =
                "web.nomad: web.nomad:3,1-5: Unsupported argument; An argument named \"bogus\" is not expected here.";
        String accept = "{finding: cannot-run, reason: So., text: '" + Reasons.excerpt(Obstacle.of(old)) + "'}";
        Function<String, Status> status = message -> refused(accept, message).status();

        assertThat(status.apply(old.replace(":3,", ":4,"))).isEqualTo(Status.ACCEPTED);
        assertThat(status.apply(old + "\n" + old.replace("bogus", "cuont"))).isEqualTo(Status.FAILED);
    }

    @Test
    void eachReasonOfAListHasItsOwnLineAndEntryWhateverItsWords() {
        Obstacle known = Obstacle.at(new Origin("", "web.nomad", 8), "see line 3");
        Obstacle added = Obstacle.at(new Origin("", "web.nomad", 11), "it quotes\n  - a list");

        JobReport report = refused(
                "{finding: cannot-run, reason: So., text: see line 3}",
                Obstacle.listing("Reworded:", List.of(known, added)));

        assertThat(report.findings())
                .extracting(one -> one.place().line(), JobFinding::excerpt, JobFinding::isOpen)
                .containsExactly(tuple(8, "see line 3", false), tuple(11, "it quotes", true));
    }

    @Test
    void anErrorInAFileOfVariablesIsAtItsLine() {
        String message = "web.nomad: " + repository.folder.resolve("s.vars") + ":3,5-8: Invalid value for variable";

        assertThat(refused(message).findings().get(0).place()).isEqualTo(new Place("s.vars", 3));
    }

    @Test
    void anAcceptedFailureDoesNotHideWhatWasNotTried() {
        String accept = "{finding: outage, reason: So.}";
        JobTried outage = failed("lost-client", "outage");

        assertThat(report(accept, TestingResults.endedBefore(List.of(), outage)).status())
                .isEqualTo(Status.ACCEPTED);
        assertThat(report(accept, TestingResults.endedBefore(List.of(Disturbance.DRAINED_CLIENT), outage))
                        .status())
                .isEqualTo(Status.INCONCLUSIVE);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, not-started", "UNSUPPORTED, unsupported", "INCONCLUSIVE, inconclusive", "VACUOUS, skipped"})
    void aTrialWithoutARoundHasOneFinding(Verdict verdict, String id) {
        assertThat(tried("", verdict).findings()).map(JobFinding::id).containsExactly(id);
    }

    @Test
    void aFailedRoundWithoutAFailureOfItsOwnIsStillOne() {
        JobReport report = tried("", Verdict.FAILED, result("lost-client", Verdict.FAILED, List.of(), List.of()));

        assertThat(report.findings()).map(JobFinding::id).containsExactly("not-survived");
    }

    @Test
    void aJobThatNobodyAskedCanBeAcceptedAndABusyHostCannot() {
        String accept = "{finding: [not-checked, outage], reason: So.}";

        assertThat(tried(accept, Verdict.INCONCLUSIVE, doubtful("not-checked")).status())
                .isEqualTo(Status.ACCEPTED);
        assertThat(tried(accept, Verdict.INCONCLUSIVE, doubtful("cluster-trouble"))
                        .status())
                .isEqualTo(Status.INCONCLUSIVE);
    }

    @Test
    void whatThisComputerLacksCanBeAccepted() {
        assertThat(tried("{finding: unsupported, reason: No registry.}", Verdict.UNSUPPORTED)
                        .status())
                .isEqualTo(Status.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource(value = Verdict.class, names = "PASSED", mode = EnumSource.Mode.EXCLUDE)
    void noVerdictButAPassIsWithoutAnOpenFinding(Verdict verdict) {
        assertThat(tried("", verdict).findings()).anyMatch(JobFinding::isOpen);
        assertThat(tried("", verdict, passed("killed-task")).findings()).anyMatch(JobFinding::isOpen);
    }

    @Test
    void pointsOutAnAcceptedFindingOnlyIfTheRunWouldHaveShownIt() {
        String accept = "{finding: outage, against: lost-client, reason: So.}";

        assertThat(unused(tried(accept, Verdict.PASSED, passed("lost-client"))))
                .extracting(JobFinding::id, JobFinding::place)
                .containsExactly(tuple("unused-accept", new Place("nonet.yaml", 3)));
        assertThat(unused(report(
                        accept,
                        ended(Verdict.PASSED, passed("lost-client")),
                        Settings.NONE.with(TopologyKeys.STAND_INS, "true"))))
                .isEmpty();
        assertThat(unused(tried(accept, Verdict.PASSED, passed("killed-task")))).isEmpty();
        assertThat(unused(tried(accept, Verdict.PASSED))).isEmpty();
        assertThat(unused(tried(accept, Verdict.FAILED, failed("lost-client", "outage"))))
                .isEmpty();
        assertThat(unused(tried(accept, Verdict.INCONCLUSIVE, doubtful("cluster-trouble"))))
                .isEmpty();
    }

    private static List<JobFinding> unused(JobReport report) {
        return report.findings().stream()
                .filter(one -> one.kind() == Kind.WARNING)
                .toList();
    }

    private JobReport refused(String message) {
        return refused("", message);
    }

    private JobReport refused(String accept, String message) {
        return refused(accept, Obstacle.of(message));
    }

    private JobReport refused(String accept, Obstacle obstacle) {
        Repository jobs = open(accept, Settings.NONE);
        JobResults results = new JobResults(jobs, false);
        results.examined(jobs.jobs().get(0), List.of(DryRun.refused("web.nomad", obstacle)));
        return results.report().jobs().get(0);
    }

    private JobReport tried(String accept, Verdict verdict, JobTried... results) {
        return report(accept, ended(verdict, results));
    }

    private static TrialResult ended(Verdict verdict, JobTried... results) {
        return new TrialResult(verdict, "It has ended.", List.of(results), List.of(), Substitutes.NONE, List.of());
    }

    private JobReport report(String accept, TrialResult result) {
        return report(accept, result, Settings.NONE);
    }

    private JobReport report(String accept, TrialResult result, Settings given) {
        Repository jobs = open(accept, given);
        JobResults results = new JobResults(jobs, false);
        results.tried(TestingRepository.first(jobs), TestingResults.outcome(result), Duration.ZERO);
        return results.report().jobs().get(0);
    }

    private Repository open(String accept, Settings given) {
        repository.write("nonet.yaml", "jobs:\n  web: {files: web.nomad,\n    accept: [" + accept + "]}");
        return repository.allWith(given);
    }

    private static JobTried passed(String disturbance) {
        return result(disturbance, Verdict.PASSED, List.of(), List.of());
    }

    private static JobTried failed(String disturbance, String id, Advice... advice) {
        return result(
                disturbance,
                Verdict.FAILED,
                List.of(FindingType.of(id).orElseThrow().finding("It was down.")),
                List.of(advice));
    }

    private static JobTried doubtful(String id) {
        return result(
                "lost-client",
                Verdict.INCONCLUSIVE,
                List.of(FindingType.of(id).orElseThrow().finding("Who knows.")),
                List.of());
    }

    private static JobTried result(String disturbance, Verdict verdict, List<Finding> findings, List<Advice> advice) {
        return new JobTried(
                disturbance,
                verdict,
                "Why.",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                advice,
                Optional.of(new Details("web", "web.nomad", List.of(), List.of(), findings, List.of())));
    }
}
