package io.nonet.trial.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.SavedRounds;
import io.nonet.trial.internal.start.StartFacts;
import io.nonet.trial.internal.start.StartProblems;
import io.nonet.trial.internal.start.StartRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges the rounds that {@code dev/bench/verdicts --save} has kept again, and compares the result with the head of each case. */
class BoardTest {
    private static final Path CASES = Checkout.path("dev/bench/cases");
    private static final Path SAVED = Path.of("src/test/resources/board");

    private static final Pattern EXPECT = Pattern.compile("# expect ([012]) +(.+)");
    private static final Pattern AGAINST = Pattern.compile("# options:.* --against[ =]([a-z,-]+).*");
    private static final Pattern NEVER = Pattern.compile("# never +(.+)");

    static List<String> cases() throws IOException {
        List<String> starts = starts();
        return names(CASES, ".nomad").stream()
                .filter(name -> !starts.contains(name))
                .toList();
    }

    static List<String> starts() throws IOException {
        return names(SAVED, ".start.json");
    }

    @ParameterizedTest
    @MethodSource("starts")
    void aCaseThatDoesNotStartIsBlamedForTheRightCause(String name) throws IOException {
        List<String> head = Files.readAllLines(CASES.resolve(name + ".nomad"));
        Matcher expect = EXPECT.matcher(head.get(0));
        Matcher never = NEVER.matcher(head.get(2));
        StartFacts facts = StartFacts.of(
                        RoundJson.read(Files.readString(SAVED.resolve(name + ".start.json")), StartRecord.class))
                .orElseThrow();
        Problem problem = new StartProblems(name, name, false).failed(facts, Optional.empty());

        assertThat(expect.matches() && never.matches())
                .as("%s has the lines expect and never", name)
                .isTrue();
        assertThat(facts.blamesTheJob()).isTrue();
        assertThat(ProblemWords.text(problem, file -> file).replaceAll("\\s+", " "))
                .containsPattern(expect.group(2))
                .doesNotContainPattern(never.group(1));
    }

    @Test
    void eachCaseHasSavedRoundsAndNothingElseHas() throws IOException {
        assertThat(names(SAVED, ".json.gz"))
                .as("the files that dev/bench/verdicts --save writes into %s", SAVED)
                .isNotEmpty()
                .isEqualTo(cases());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aCaseGetsItsVerdictForTheRightCause(String name) throws IOException {
        List<String> head = Files.readAllLines(CASES.resolve(name + ".nomad"));
        Matcher expect = EXPECT.matcher(head.get(0).strip());
        Matcher against = AGAINST.matcher(head.get(1).strip());
        Matcher never = NEVER.matcher(head.get(2).strip());
        assertThat(expect.matches() && against.matches())
                .as("%s begins with '# expect CODE REGEX', and names its disturbances with --against", name)
                .isTrue();

        List<RoundRecord> rounds = rounds(name);
        List<JobTried> results = rounds.stream()
                .flatMap(round -> RoundJudge.verdicts(round).stream())
                .toList();
        String text = text(results);

        // The rounds of a trial that broke off would pass for the whole.
        assertThat(rounds.stream().flatMap(BoardTest::labels))
                .as("the saved disturbances of %s", name)
                .contains(against.group(1).split(",", -1));
        assertThat(exitCode(results)).as("%s: %s", name, text).isEqualTo(Integer.parseInt(expect.group(1)));
        // The command prints that line, and its verdict is the exit code.
        if (!expect.group(2).startsWith("Result:")) {
            assertThat(text).as(name).containsPattern(expect.group(2));
        }
        if (never.matches()) {
            assertThat(text).as(name).doesNotContainPattern(never.group(1));
        }
    }

    private static List<String> names(Path folder, String ending) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ending))
                    .map(name -> name.substring(0, name.length() - ending.length()))
                    .sorted()
                    .toList();
        }
    }

    /** Those that count: a trial drops a round that it repeats, and a shared one whose disturbances it then runs alone. */
    private static List<RoundRecord> rounds(String name) throws IOException {
        Path file = SAVED.resolve(name + ".json.gz");
        assertThat(file)
                .as("run dev/bench/verdicts --no-fix --save dev/bench/cases %s", name)
                .exists();
        Map<List<?>, RoundRecord> latest = new LinkedHashMap<>();
        for (RoundRecord round : SavedRounds.readAll(file)) {
            List<String> jobs = round.jobs().stream().map(JobRecord::id).toList();
            labels(round).forEach(label -> latest.put(List.of(label, jobs), round));
        }
        return latest.values().stream().distinct().toList();
    }

    private static Stream<String> labels(RoundRecord round) {
        return Stream.of(round.disturbance().split(",", -1));
    }

    private static int exitCode(List<JobTried> results) {
        if (results.stream().anyMatch(one -> one.verdict() == Verdict.FAILED)) {
            return 1;
        }
        return results.stream().allMatch(one -> one.verdict() == Verdict.PASSED) ? 0 : 2;
    }

    /** What the judge adds to the command's text, on one line. The hints of the cases must keep to this. */
    private static String text(List<JobTried> results) {
        List<String> parts = new ArrayList<>();
        for (JobTried result : results) {
            result.details()
                    .orElseThrow()
                    .singles()
                    .forEach(single -> single.withData()
                            .ifPresent(kept -> parts.add("Group " + single.group() + " came back "
                                    + (kept ? "with" : "without") + " its data.")));
            result.findings().stream().map(Finding::text).forEach(parts::add);
            result.advice()
                    .forEach(advice -> parts.add(
                            "Change " + advice.stanza() + " in the file: " + advice.why() + " " + advice.lines()));
        }
        Diagnoser.of(results).problems().stream().map(ProblemWords::title).forEach(parts::add);
        return String.join(" ", parts).replaceAll("\\s+", " ");
    }
}
