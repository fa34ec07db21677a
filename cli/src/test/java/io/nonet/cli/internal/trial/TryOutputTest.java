package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.ReleasedJson;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Subject;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.reports.RunIndex;
import io.nonet.reports.internal.html.Survival;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.TestingResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TryOutputTest {
    private static final Advice ADVICE = new Advice(
            "shutdown_delay",
            "It helps. ".repeat(20),
            "group \"g\" {\n  shutdown_delay = \"5s\"\n}",
            Optional.empty(),
            Optional.empty());

    /** The samples are the run and the output of one {@code nonet try --json}. */
    @Test
    void jsonKeepsTheFieldsOfTheSecondRelease() throws IOException {
        Path samples = Path.of("src/test/resources/released/second/try");
        List<JobTried> tried = new ArrayList<>();
        RunFileReader.read(samples.resolve("run.json"), seen -> {
            if (seen.observation() instanceof JobTried one) {
                tried.add(one);
            }
        });

        ObjectNode now = json("web.nomad", result(tried));

        ObjectNode released = (ObjectNode)
                new ObjectMapper().readTree(samples.resolve("result.json").toFile());
        ReleasedJson.requireKept(
                released.put("report", "runs/latest/report.html").toString(), now.toString());
    }

    @Test
    void resultTableFitsATerminal() {
        List<String> lines = verbose(result(List.of(
                tried("isolated-consul-leader", Verdict.PASSED, 0, List.of()),
                tried("drained-client", Verdict.FAILED, 123_456, List.of(ADVICE)),
                tried("rolling-update", Verdict.FAILED, 1, List.of(ADVICE)),
                tried("full-disk", Verdict.UNSUPPORTED, 0, List.of()))));
        assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
        assertThat(lines)
                .anyMatch(line -> line.matches("isolated-consul-leader +yes +0 of 123456 +– +0.3 s +not down"));
        assertThat(lines).anyMatch(line -> line.matches("drained-client +no +123456 of 123456 .*"));
        assertThat(lines)
                .contains(
                        "full-disk, " + Survival.result(Verdict.UNSUPPORTED) + ":",
                        "  because",
                        "        shutdown_delay = \"5s\"");
        assertThat(lines)
                .filteredOn(line -> line.contains("Change shutdown_delay"))
                .hasSize(1);
    }

    @Test
    void tellsWhatTheRowsDoNotAndNothingTwice() {
        List<JobTried> rows = List.of(tried("full-disk", Verdict.INCONCLUSIVE, 0, List.of()));
        TrialResult early = new Ending(Verdict.FAILED, "Job web does not start").result(rows, List.of());
        TrialResult partial = TestingResults.endedBefore(List.of(Disturbance.LOST_CLIENT), rows.get(0));

        assertThat(lines(early)).contains("  Job web does not start");
        assertThat(String.join("\n", lines(partial))).contains("lost-client").containsOnlyOnce("because");
    }

    @Test
    void jsonHasNullForUnknownResults() {
        JsonNode rows = json(
                        "web.nomad",
                        result(List.of(
                                tried("killed-task", Verdict.PASSED, 2, List.of()),
                                tried("drained-client", Verdict.FAILED, 2, List.of(ADVICE)),
                                tried("lost-client", Verdict.VACUOUS, 2, List.of()))))
                .path("disturbances");
        assertThat(rows).extracting(row -> row.path("survived").toString()).containsExactly("true", "false", "null");
        assertThat(rows.get(1).path("backAfterSeconds").asDouble()).isEqualTo(61.23);
        assertThat(rows.get(1).path("advice").get(0).path("lines").asText()).isEqualTo(ADVICE.lines());
    }

    @Test
    void hasARowForEachJobOnlyWhereTheyDiffer() {
        TrialResult result = result(List.of(
                ofJob("killed-task", "web", Verdict.PASSED),
                ofJob("killed-task", "db", Verdict.PASSED),
                ofJob("lost-client", "web", Verdict.PASSED),
                ofJob("lost-client", "db", Verdict.FAILED)));

        assertThat(verbose(result).stream().filter(line -> line.matches("[a-z-]+  .*")))
                .map(line -> line.replaceAll(" +", " "))
                .satisfiesExactly(
                        row -> assertThat(row).startsWith("killed-task all yes 2 of 20"),
                        row -> assertThat(row).startsWith("lost-client web yes 1 of 10"),
                        row -> assertThat(row).startsWith("lost-client db no 1 of 10"));
        JsonNode rows = json("jobs", result).path("disturbances");
        assertThat(rows).extracting(row -> row.path("survived").asText()).containsExactly("true", "false");
        assertThat(rows.get(1).path("jobs"))
                .extracting(job -> job.path("survived").asText())
                .containsExactly("true", "false");
    }

    @Test
    void textJsonAndPageSayWhatWasNotChecked(@TempDir Path folder) throws IOException {
        JobTried tried = ofJob("killed-task", "worker", Verdict.INCONCLUSIVE);
        TrialResult result = new TrialResult(
                Verdict.INCONCLUSIVE, "use --check", List.of(tried), List.of(), Substitutes.NONE, List.of());

        assertThat(List.of(
                        String.join("\n", verbose(result)),
                        json("worker.nomad", result).toString(),
                        page(folder, result)))
                .allSatisfy(text ->
                        assertThat(text).contains("not checked", "because", "a question", "its work", "two copies"));
    }

    @Test
    void textAndPageHaveTheChangeAndTheFailureOnce(@TempDir Path folder) throws IOException {
        TrialResult result = Diagnoser.complete(
                new TrialResult(
                        Verdict.FAILED,
                        "The job did not survive:\n  - drained-client: because",
                        List.of(tried("drained-client", Verdict.FAILED, 2, List.of(ADVICE))),
                        List.of(),
                        Substitutes.NONE,
                        List.of()),
                List.of());
        String page = page(folder, result);

        assertThat(List.of(
                        String.join("\n", verbose(result)),
                        page.substring(page.indexOf("<body"), page.indexOf("id=\"timeline\""))))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence("drained-client", "shutdown_delay", "2 of 123456")
                        .containsOnlyOnce("because"));
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 45, 60, 80})
    void aRowOfTheTableIsOneLineInANarrowWindow(int width) {
        assertThat(TrialText.table(List.of(tried("lost-consul-leader", Verdict.FAILED, 2, List.of())), width))
                .allMatch(line -> line.length() <= width)
                .last()
                .asString()
                .matches("lost-consul-leader +no.*");
    }

    @Test
    void aSharedCauseIsToldOnceAndAFailureWithoutOneGetsNoGeneralRemedy() {
        Finding cause = FindingType.OUT_OF_MEMORY.finding("the kernel's kill");
        String text = String.join(
                "\n",
                lines(result(List.of(
                        with("killed-task", Verdict.FAILED, FindingType.OUTAGE.finding("a silence"), cause),
                        with("lost-client", Verdict.FAILED, FindingType.UNHEALTHY.finding("a lack"), cause),
                        with("drained-client", Verdict.FAILED, FindingType.STUCK_DRAIN.finding("a wait"))))));

        assertThat(text.replaceAll("\\s+", " "))
                .containsSubsequence(
                        "a lack", cause.text(), FindingType.plain(FindingType.OUT_OF_MEMORY.remedy()), "a wait")
                .doesNotContain(FindingType.plain(FindingType.STUCK_DRAIN.remedy()))
                .containsOnlyOnce(cause.text());
    }

    @Test
    void anotherReasonOfTheSameTypeIsToldToo() {
        Finding lost = FindingType.RUN_POLICY.finding("no further attempt");
        Finding repeated = FindingType.RUN_POLICY.finding("replaced anyway");

        assertThat(String.join(
                        "\n",
                        lines(result(List.of(
                                with("killed-task", Verdict.FAILED, lost),
                                with("lost-client", Verdict.FAILED, repeated))))))
                .contains(lost.text(), repeated.text());
    }

    @Test
    void theSameCauseInAnotherTaskIsToldToo() {
        Finding app = Findings.at(new Origin("", "web.nomad", 5), FindingType.TASK_ENDED.finding("the app's end"));
        Finding proxy = Findings.at(new Origin("", "web.nomad", 9), FindingType.TASK_ENDED.finding("the proxy's end"));
        Finding outage = FindingType.OUTAGE.finding("a silence");

        assertThat(String.join(
                        "\n",
                        lines(result(List.of(
                                with("killed-task", Verdict.FAILED, outage, app),
                                with("lost-client", Verdict.FAILED, outage, proxy))))))
                .contains(app.text(), proxy.text());
    }

    @Test
    void aNoteThatAsksForNothingIsOnlyOnThePageAndInAVerboseResult(@TempDir Path folder) throws IOException {
        JobTried sound = with(
                "killed-task",
                Verdict.PASSED,
                FindingType.KEPT_CONNECTIONS.finding("open ones"),
                FindingType.TWO_AT_ONCE.finding("two copies"));
        TrialResult result =
                new TrialResult(Verdict.PASSED, "because", List.of(sound), List.of(), Substitutes.NONE, List.of());

        assertThat(String.join("\n", lines(result))).contains("two copies").doesNotContain("open ones");
        assertThat(String.join("\n", verbose(result))).contains("open ones");
        assertThat(page(folder, result)).contains("open ones");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = ';', textBlock = """
        FAILED       # OUTAGE SINGLE_DOWNTIME                     # --recovery
        FAILED       # OUTAGE SINGLE_DOWNTIME NO_WRITES NOT_SHOWN # --recovery --no-writes
        FAILED       # OUTAGE SINGLE_DOWNTIME OUT_OF_MEMORY       #
        FAILED       # OUTAGE SINGLE_DOWNTIME UNMOUNTED_VOLUME    # --recovery --records, --recovery
        FAILED       # OUTAGE SINGLE_DOWNTIME EMPTY_VOLUME        # --recovery, --recovery --records
        FAILED       # FAILED_REQUESTS RETRY                      # , --retry
        INCONCLUSIVE # NOT_CHECKED                                # --check, --against
        INCONCLUSIVE # CLUSTER_TROUBLE                            # --parallel
        INCONCLUSIVE # NOT_SHOWN                                  #
        """)
    void theNextCommandsHaveAllOptionsThatAreMissing(Verdict verdict, String found, String options) {
        JobTried tried = with(
                "killed-task",
                verdict,
                Stream.of(found.split(" ", -1))
                        .map(name -> FindingType.valueOf(name).finding("seen"))
                        .toArray(Finding[]::new));

        assertThat(nextOptions(tried)).containsExactly((options == null ? "" : options).split(", ", -1));
    }

    @Test
    void aSingleInstanceThatLosesDataIsOfferedTheFixAndTheCacheWithItsDowntimeAccepted() {
        var service = new Subject("web", Optional.of("g"), Optional.empty(), Optional.of("redis"));
        Finding lost = new Finding(
                FindingType.WRITES_LOST.id(),
                Finding.FAILURE,
                "lost",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(service));
        JobTried seen = with("killed-task", Verdict.FAILED, lost, FindingType.SINGLE_DOWNTIME.finding("down"));
        JobTried advised = new JobTried(
                seen.disturbance(),
                seen.verdict(),
                seen.reason(),
                seen.requests(),
                seen.failedRequests(),
                seen.longestSilence(),
                seen.backAfter(),
                List.of(),
                List.of(ADVICE),
                seen.details());

        assertThat(nextOptions(advised)).containsExactly("--recovery --fix --write", "--recovery --cache");
    }

    /** Those of each command that is offered. */
    private static Stream<String> nextOptions(JobTried tried) {
        TryLine typed = new TryLine(List.of("web.nomad"), Settings.NONE);
        return new NextCommand(TestingResults.outcome(TestingResults.endedBefore(List.of(), tried)), typed, true)
                .lines().stream()
                        .filter(line -> line.contains(typed.toString()))
                        .map(line -> Stream.of(line.split(" ", -1))
                                .filter(word -> word.startsWith("--"))
                                .collect(Collectors.joining(" ")));
    }

    @Test
    void aVolumeOfTheImageThatIsNotMountedComesBeforeDowntime() {
        List<String> lines = lines(result(List.of(with(
                "killed-task",
                Verdict.FAILED,
                FindingType.OUTAGE.finding("a silence"),
                FindingType.SINGLE_DOWNTIME.finding("of one"),
                FindingType.UNMOUNTED_VOLUME.finding("/var/lib/app")))));

        assertThat(lines.get(0)).contains("data");
        assertThat(String.join("\n", lines))
                .containsSubsequence("/var/lib/app", "downtime")
                .containsOnlyOnce("/var/lib/app");
    }

    private static List<String> lines(TrialResult result) {
        return new TrialText(TestingResults.outcome(result), name -> name, false).lines();
    }

    private static List<String> verbose(TrialResult result) {
        return new TrialText(TestingResults.outcome(result), name -> name, true).lines();
    }

    private static ObjectNode json(String job, TrialResult result) {
        return TrialJson.of(job, TestingResults.outcome(result));
    }

    private static String page(Path folder, TrialResult result) throws IOException {
        RunRecord record = RunRecord.start(
                folder,
                "try",
                Optional.empty(),
                Optional.empty(),
                Topology.nineNodes(),
                Map.of(),
                "",
                Clock.systemUTC());
        result.disturbances().forEach(record.timeline()::record);
        record.finish(result.verdict(), result.reason());
        RunIndex.writeReports(folder, "try", List.of(record.folder().runFile()));
        return Files.readString(record.folder().path().resolve("report.html"));
    }

    /** An inconclusive result is one that was not checked. */
    private static JobTried ofJob(String disturbance, String job, Verdict verdict) {
        List<Finding> notes = verdict == Verdict.INCONCLUSIVE
                ? List.of(
                        new Finding(Finding.NOT_CHECKED, Finding.NOTE, "because", Optional.empty()),
                        new Finding("two-at-once", Finding.NOTE, "two copies", Optional.empty()))
                : List.of();
        return ofJob(disturbance, job, verdict, notes);
    }

    private static JobTried with(String disturbance, Verdict verdict, Finding... findings) {
        return ofJob(disturbance, "web", verdict, List.of(findings));
    }

    private static JobTried ofJob(String disturbance, String job, Verdict verdict, List<Finding> notes) {
        return new JobTried(
                disturbance,
                verdict,
                "because",
                Optional.of(10),
                Optional.of(1),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new Details(
                        job, job + ".nomad", List.of("a question"), List.of("its work"), notes, List.of())));
    }

    private static TrialResult result(List<JobTried> tried) {
        return Diagnoser.complete(
                new TrialResult(Verdict.FAILED, "because", tried, List.of(), Substitutes.NONE, List.of()), List.of());
    }

    private static JobTried tried(String disturbance, Verdict verdict, int failed, List<Advice> advice) {
        return new JobTried(
                disturbance,
                verdict,
                "because",
                Optional.of(123_456),
                Optional.of(failed),
                Optional.of(Duration.ofMillis(340)),
                Optional.of(Duration.ofMillis(61_230)),
                List.of(),
                advice,
                Optional.empty());
    }
}
