package io.nonet.reports.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Outcome;
import io.nonet.observe.Verdict;
import io.nonet.reports.TestingRun;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {
    private static final RunFinished PASSED = new RunFinished(Verdict.PASSED, "every check held");

    @TempDir
    Path folder;

    @Test
    void nothingGotSlowerInTheSameRun() throws IOException {
        RunReport run = run(whole());
        Comparison comparison = Comparison.of(run, run);
        assertThat(comparison.differences())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.before()).isEqualTo(each.after()));
        assertThat(comparison.lines()).endsWith("", "Nothing got slower.");
    }

    @Test
    void cannotTellWhatGotSlowerWithoutCommonTimes() throws IOException {
        RunReport cutShort = run(new TestingRun().at(1, Step.started("cut")));
        assertThat(Comparison.of(run(whole()), cutShort).lines())
                .endsWith(
                        "no longer proved: nothing is lost",
                        "Cannot tell what got slower: the runs have no time in common.");
    }

    @Test
    void listsWhatGotSlowerAndChecksThatChanged() throws IOException {
        RunReport other = run(new TestingRun("Another-test")
                .at(1, Check.of("nothing is late", true, "1", "1"))
                .at(9, PASSED));
        List<String> lines = Comparison.of(run(whole()), other).lines();
        assertThat(lines)
                .contains(
                        "no longer proved: nothing is lost",
                        "proved now: nothing is late",
                        "  run whole run: 9 s instead of 3 s")
                .doesNotContain("Nothing got slower.");
        assertThat(lines).noneMatch(line -> line.startsWith("step") && line.contains("%"));
    }

    @Test
    void aRunWithoutAnAnswerHasNoLatency() throws IOException {
        RunReport unanswered = run(new TestingRun().request(2, Outcome.INFO, 10).at(3, PASSED));
        assertThat(Comparison.of(run(whole()), unanswered).lines())
                .filteredOn(line -> line.startsWith("latency"))
                .hasSize(4)
                .allSatisfy(line -> assertThat(line).endsWith(" -"));
    }

    @Test
    void makesControlCharactersVisibleInBothFormats() throws IOException {
        String bad = "x" + TestingRun.CONTROL_CHARACTERS;
        Comparison comparison = Comparison.of(run(TestingRun.withTextEverywhere(bad)), run(whole()));
        String json = comparison.json();
        assertThat(TestingRun.controlCharacters(String.join("\n", comparison.lines()) + json))
                .isEmpty();
        assertThat(new ObjectMapper().readTree(json).at("/before/runId").asText())
                .isEqualTo(bad);
    }

    @Test
    void pairsRewordedStepsAndChecksByTheirIds() throws IOException {
        Comparison comparison = Comparison.of(withId("id", "cut", 1), withId("id", "isolate", 2));
        assertThat(comparison.lines()).endsWith("", "Slower in B:", "  step isolate: 2 s instead of 1 s");
    }

    @Test
    void pairsByNameIfOnlyOneRunHasIds() throws IOException {
        RunReport older = run(new TestingRun()
                .at(1, Check.of("cut", true, "1", "1"))
                .at(2, Step.finished("cut", Duration.ofSeconds(2)))
                .at(3, PASSED));
        assertThat(Comparison.of(withId("id", "cut", 1), older).lines())
                .endsWith("", "Slower in B:", "  step cut: 2 s instead of 1 s");
        assertThat(Comparison.of(older, withId("id", "cut", 1)).differences()).anyMatch(Comparison.Difference::faster);
    }

    @Test
    void doesNotPairDifferentIdsOfOneName() throws IOException {
        assertThat(Comparison.of(withId("one", "cut", 1), withId("other", "cut", 2))
                        .lines())
                .endsWith("no longer proved: cut", "proved now: cut", "Nothing got slower.");
    }

    @Test
    void anIdIsNotProvedIfOneOfItsChecksFailed() throws IOException {
        RunReport broken = run(new TestingRun()
                .at(1, Check.of("a is up", true, "1", "1").withId("up"))
                .at(2, Check.of("b is up", false, "1", "0").withId("up")));
        assertThat(Comparison.of(withId("up", "a is up", 1), broken).lines()).contains("no longer proved: a is up");
    }

    /** A run with a step and a check of this id and name. */
    private RunReport withId(String id, String name, int seconds) throws IOException {
        return run(new TestingRun()
                .at(1, Check.of(name, true, "1", "1").withId(id))
                .at(2, Step.finished(name, Duration.ofSeconds(seconds)).withId(id))
                .at(3, PASSED));
    }

    private static TestingRun whole() {
        return new TestingRun()
                .at(1, Check.of("nothing is lost", true, "1", "1"))
                .at(1, Step.finished("cut", Duration.ofSeconds(1)))
                .request(2, Outcome.OK, 10)
                .at(3, PASSED);
    }

    private RunReport run(TestingRun run) throws IOException {
        return RunReader.read(run.write(Files.createTempDirectory(folder, "run")));
    }
}
