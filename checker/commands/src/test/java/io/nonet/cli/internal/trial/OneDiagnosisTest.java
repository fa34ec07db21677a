package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Subject;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFile;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.pipeline.internal.report.RepositoryJunitXml;
import io.nonet.pipeline.internal.report.RepositoryMarkdown;
import io.nonet.pipeline.internal.report.RepositoryPage;
import io.nonet.pipeline.internal.report.Sarif;
import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.internal.html.Page;
import io.nonet.reports.internal.machine.Markdown;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.reports.model.internal.Words;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.SavedRounds;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.TestingResults;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends the rounds that real clusters have recorded through every output of a trial. */
class OneDiagnosisTest {
    private static final String PINNED = "io.nonet.trial.internal.round.SavedRounds#files";
    private static final ObjectMapper JSON = new ObjectMapper();

    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingRepository(folder);
    }

    @ParameterizedTest
    @MethodSource(PINNED)
    void everyOutputLeadsWithTheSameProblemLineAndChange(Path rounds) throws Exception {
        assertAllAgree(judged(rounds));
    }

    @Test
    void soTheyDoForAJobThatDoesNotStart() throws Exception {
        assertAllAgree(failedStart());
    }

    @Test
    void aGapAllowsNoPassInAnyOutputUntilItIsAccepted() throws Exception {
        TrialResult result = TestingResults.endedBefore(
                List.of(), survivedWith(FindingType.UNMOUNTED_VOLUME.finding("Nothing is at /data.")));
        JobResults open = inRepository(result, "").results();

        assertAllAgree(result);
        assertThat(result.survived()).isFalse();
        assertThat(TrialExitCode.of(open)).isEqualTo(ExitCode.INCONCLUSIVE);
        assertThat(RepositoryJunitXml.write(open.report())).contains("<error");
        assertThat(JSON.readTree(Sarif.write(open.report()))
                        .at("/runs/0/results/0/level")
                        .asText())
                .isEqualTo("error");

        JobResults accepted = inRepository(result, "    accept: {finding: unmounted-volume, reason: So.}")
                .results();
        assertThat(TrialExitCode.of(accepted)).isEqualTo(ExitCode.OK);
        assertThat(RepositoryJunitXml.write(accepted.report()))
                .contains("<skipped")
                .doesNotContain("<error");
    }

    @Test
    void thePageOfAFurtherClusterHasNoAdviceThatTheTrialMayHaveWithdrawn() throws IOException {
        TrialResult whole = judged(SavedRounds.FOLDER.resolveSibling("board/uploads-unmounted.json.gz"));
        TrialResult undiagnosed = new TrialResult(
                whole.verdict(), whole.reason(), whole.disturbances(), List.of(), Substitutes.NONE, List.of());
        String advice = letters(whole.disturbances().get(0).advice().get(0).why());

        assertThat(letters(Page.ofRun(recorded(undiagnosed)))).doesNotContain(advice);
    }

    @Test
    void anAcceptedStartHasNoProblemLeft() throws IOException {
        JobReport job = inRepository(failedStart(), "    accept: {finding: not-started, reason: So.}")
                .report()
                .jobs()
                .get(0);

        assertThat(job.status()).isEqualTo(Status.ACCEPTED);
        assertThat(job.diagnosis().problems()).isEmpty();
    }

    /** Users' files have entries with the first service, group or task that the text of a failure names. */
    @ParameterizedTest
    @MethodSource(PINNED)
    void failuresAreAcceptedByTheirSubjectsAndByTheNamesInTheirTexts(Path rounds) throws IOException {
        TrialResult result = judged(rounds);
        List<JobFinding> failures = inRepository(result, "").report().jobs().get(0).findings().stream()
                .filter(finding -> finding.kind() == Kind.FAILURE)
                .toList();
        Pattern name = Pattern.compile("(?i)\\b(?:service|group|task) [\\w.-]*\\w|$");
        List<String> byNames = new ArrayList<>();
        for (JobTried tried : result.disturbances()) {
            for (Finding finding : tried.findings()) {
                Matcher named = name.matcher(finding.text().lines().findFirst().orElse(""));
                if (finding.kind().equals(Finding.FAILURE) && named.find()) {
                    byNames.add(entry(finding.id(), named.group()));
                }
            }
        }
        List<String> bySubjects = failures.stream()
                .map(failure -> entry(failure.id(), failure.excerpt()))
                .toList();

        for (List<String> entries : List.of(byNames, bySubjects)) {
            JobReport job = inRepository(result, "    accept: " + entries)
                    .report()
                    .jobs()
                    .get(0);
            assertThat(job.status()).as("with %s", entries).isNotEqualTo(Status.FAILED);
            assertThat(job.diagnosis().problems()).allMatch(problem -> problem.severity() == Severity.DATA_AT_RISK);
        }
    }

    private static String entry(String id, String text) {
        return "{finding: " + id + (text.isEmpty() ? "" : ", text: '" + text + "'") + ", reason: So.}";
    }

    private void assertAllAgree(TrialResult result) throws Exception {
        RepositoryOutput jobs = inRepository(result, "");
        RunReport run = recorded(result);
        JsonNode sarif = JSON.readTree(Sarif.write(jobs.report())).at("/runs/0/results");
        JsonNode problems = TrialJson.of("job", TestingResults.outcome(result)).path("problems");
        assertThat(problems).hasSameSizeAs(result.diagnosis().problems());
        assertThat(jobs.json(Optional.empty()).at("/jobs/0/problems")).containsExactlyElementsOf(problems);
        assertThat(JSON.readTree(ReportFormat.JSON.text(run)).path("problems")).containsExactlyElementsOf(problems);
        assertThat(jobs.report().jobs().get(0).findings())
                .filteredOn(finding -> finding.kind() == Kind.FAILURE)
                .allMatch(finding -> finding.problem().isPresent());
        if (problems.isEmpty()) {
            assertThat(result.verdict()).isNotEqualTo(Verdict.FAILED);
            return;
        }

        Problem worst = result.diagnosis().problems().get(0);
        assertThat(problems.at("/0/title").asText()).endsWith(worst.title());
        assertThat(problems.at("/0/changes").findValuesAsText("lines"))
                .isEqualTo(worst.changes().stream().map(Advice::lines).toList());
        // The old version of a release is no file of the repository.
        worst.location().filter(at -> at.file().equals(worst.file())).ifPresent(at -> {
            assertThat(problems.at("/0/line").asInt()).isEqualTo(at.line());
            assertThat(sarif.path(0).path("locations").findPath("startLine").asInt())
                    .isEqualTo(at.line());
            assertThat(sarif.path(0).path("locations").findPath("uri").asText()).isEqualTo(Words.fileName(at.file()));
        });

        Map<String, String> outputs = new LinkedHashMap<>();
        outputs.put(
                "the terminal",
                String.join("\n", new TrialText(TestingResults.outcome(result), name -> name, false).lines()));
        outputs.put("the terminal of a repository", String.join("\n", jobs.lines(Optional.empty(), Settings.NONE)));
        outputs.put("--sarif", String.join("\n", sarif.findValuesAsText("text")));
        outputs.put("--junit", RepositoryJunitXml.write(jobs.report()));
        outputs.put("--markdown", RepositoryMarkdown.write(jobs.report()));
        outputs.put("the page of a repository", RepositoryPage.write(jobs.report()));
        outputs.put("summary.md", Markdown.write(List.of(run), List.of()));
        for (ReportFormat format : EnumSet.complementOf(EnumSet.of(ReportFormat.JSON))) {
            outputs.put("the report as " + format, format.text(run));
        }
        if (!result.survived()) {
            outputs.put(
                    "requireSurvived()", catchThrowable(result::requireSurvived).toString());
        }
        outputs.forEach((name, text) ->
                assertLeads(name, letters(text), result.diagnosis().problems()));
    }

    /** All of the worst problem comes before the title of any other, and no other change comes before its own. */
    private static void assertLeads(String name, String output, List<Problem> problems) {
        Problem worst = problems.get(0);
        List<String> expected = new ArrayList<>(List.of(letters(ProblemWords.title(worst))));
        worst.location().ifPresent(at -> expected.add(letters(Words.fileName(at.file()) + at.line())));
        worst.changes().forEach(change -> expected.add(letters(change.why() + ProblemWords.lines(change))));
        int firstOfOthers = problems.stream()
                .skip(1)
                .flatMap(other -> Stream.concat(
                        Stream.of(ProblemWords.title(other)),
                        other.changes().stream().map(change -> change.why() + ProblemWords.lines(change))))
                .map(OneDiagnosisTest::letters)
                .filter(words -> expected.stream().noneMatch(own -> own.contains(words)))
                .mapToInt(output::indexOf)
                .filter(index -> index >= 0)
                .min()
                .orElse(output.length());
        assertThat(output.substring(0, firstOfOthers)).as(name).contains(expected);
    }

    /** What is left of a text however a format wraps and escapes it. */
    private static String letters(String text) {
        return text.replaceAll("&#?\\w+;|</?(p|pre)>|\\W", "");
    }

    private static TrialResult judged(Path rounds) throws IOException {
        return TestingResults.endedBefore(
                List.of(),
                SavedRounds.readAll(rounds).stream()
                        .flatMap(round -> RoundJudge.verdicts(round).stream())
                        .toArray(JobTried[]::new));
    }

    private static JobTried survivedWith(Finding note) {
        Details details = new Details("web", "web.nomad", List.of(), List.of(), List.of(note), List.of());
        return new JobTried(
                "killed-task",
                Verdict.PASSED,
                "It came back.",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(details));
    }

    private static TrialResult failedStart() {
        List<Problem> problems = new ArrayList<>();
        for (int line : List.of(20, 7)) {
            Optional<Location> at = Optional.of(new Location("web.nomad", line));
            Evidence seen = new Evidence(
                    Evidence.START,
                    List.of(FindingType.NOT_STARTED.finding("It was killed.")),
                    List.of(),
                    Optional.empty(),
                    Optional.empty());
            Advice change = new Advice("resources", "Give it more.", "memory = " + line, at, Optional.empty());
            problems.add(new Problem(
                    Severity.DOES_NOT_START,
                    Subject.ofJob("web"),
                    "web.nomad",
                    "lacks " + line + " MB",
                    List.of(seen),
                    List.of(),
                    at,
                    List.of(change),
                    Optional.empty()));
        }
        return new Ending(Verdict.FAILED, "It has ended.", FindingType.NOT_STARTED, problems)
                .result(List.of(), List.of());
    }

    /** The cases of the scoreboard have their real files, in which the advice leads to other lines. */
    private RepositoryOutput inRepository(TrialResult result, String moreKeys) throws IOException {
        Set<String> files = new TreeSet<>(Set.of("web.nomad"));
        result.disturbances()
                .forEach(tried ->
                        files.add(Words.fileName(tried.details().orElseThrow().file())));
        for (String file : files) {
            Path real = Checkout.path("dev/bench/cases", file);
            repository.write(
                    file, Files.exists(real) ? Files.readString(real) : "job \"j\" {" + "\n".repeat(500) + "}");
        }
        repository.write("nonet.yaml", "jobs:\n  all:\n    files: " + files + "\n" + moreKeys);
        Repository jobs = repository.all();
        JobResults results = new JobResults(jobs, false);
        results.tried(TestingRepository.first(jobs), TestingResults.outcome(result), Duration.ZERO);
        return new RepositoryOutput(results.report(), results, "nonet.yaml", false);
    }

    private RunReport recorded(TrialResult result) {
        Path path = repository.folder.resolve("run.json");
        try (RunFile file = RunFile.create(path)) {
            Timeline timeline = Timeline.start(Clock.systemUTC());
            timeline.addListener(file);
            timeline.record(new Observation.RunStarted(
                    "run",
                    "try",
                    Instant.EPOCH,
                    Optional.empty(),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    "nonet try",
                    Optional.empty()));
            result.disturbances().forEach(timeline::record);
            timeline.record(new Observation.Diagnosed(result.diagnosis()));
            timeline.record(new Observation.RunFinished(result.verdict(), result.reason()));
        }
        return RunReader.read(path);
    }
}
