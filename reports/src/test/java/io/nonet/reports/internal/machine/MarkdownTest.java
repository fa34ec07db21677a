package io.nonet.reports.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Bound;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Promised;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Verdict;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.TestingRun;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownTest {
    @TempDir
    Path folder;

    @Test
    void hasTheVerdictTheFailuresAndTheCommand() {
        assertThat(markdown(new TestingRun()
                        .at(1, Check.of("nothing is lost", false, "3", "2"))
                        .at(2, new RunFinished(Verdict.FAILED, "expected 3"))))
                .startsWith(
                        "## ❌ failed – partition: a leader is cut off\n\n**Check did not hold: nothing is lost.**\n")
                .contains(
                        "**check did not hold: nothing is lost** (at 1.0 s, 12:00:01 UTC)",
                        "expected 3, but was 2",
                        "` ./nonet scenario run partition --seed 42 `")
                .doesNotContain("clients saw");
    }

    @Test
    void saysWhatAPassedRunDidNotProve() {
        String reason = "no request succeeded during f5, so nothing is proved about it";

        assertThat(markdown(new TestingRun()
                        .at(1, Check.of("ready", true, "yes", "yes"))
                        .at(2, new RunFinished(Verdict.PASSED, reason))))
                .contains(reason);
    }

    @Test
    void namesAFaultOfAPassedRunThatWasNeverConfirmed() {
        Fault injected =
                TestingRun.fault("f1 kill", "kill", List.of("consul-0/consul"), FaultStage.INJECTED, Optional.empty());
        TestingRun run = new TestingRun().at(1, injected).at(2, new RunFinished(Verdict.PASSED, "every check held"));

        assertThat(markdown(run)).contains("Nothing confirmed the effect of f1 kill consul-0/consul.");
    }

    @Test
    void namesAFaultOfAPassedRunThatEndedEarly() {
        List<String> targets = List.of("consul-0/consul");
        TestingRun run = new TestingRun()
                .at(1, TestingRun.fault("f1 kill", "kill", targets, FaultStage.PROVED, Optional.empty()))
                .at(5, TestingRun.fault("f1 kill", "kill", targets, FaultStage.HEALED, Optional.of(Fault.ENDED_EARLY)))
                .at(6, new RunFinished(Verdict.PASSED, "every check held"));

        assertThat(markdown(run)).contains("to at most 5", "The effect of f1 kill consul-0/consul ended early");
    }

    @Test
    void saysHowManyLinesOfAFailureItLeavesOut() {
        Check failed = new Check("long", false, Optional.empty(), Optional.of("line\n".repeat(15)), Optional.empty());

        assertThat(markdown(new TestingRun().at(1, failed))).contains("line\n… and 3 more lines\n```");
    }

    @Test
    void escapesTextFromTheCluster() {
        String bad = "<img src=x> **b** [l](http://x) @all | ```` \n# h";
        String text = markdown(
                new TestingRun(bad).at(1, Check.of(bad, false, "x", bad)).at(2, new RunFinished(Verdict.FAILED, bad)));
        // Outside of the fence, where it is shown as it is.
        String outside = text.replaceAll("(?s)`````\n.*?\n`````\n", "");
        assertThat(outside).doesNotContain("<img", "**b**", "[l](", "@all", "\n# h");
        assertThat(text).contains("`````\n");
    }

    @Test
    void hasPassedChecksAndMeasurementsOverTheirLimit() {
        String text = markdown(new TestingRun()
                .at(1, Check.of("it holds", true, "1", "1"))
                .at(1, Check.of("it does not", false, "1", "2"))
                .at(1, measured("within", 5))
                .at(1, measured("beyond", 6)));
        assertThat(text)
                .contains("Checks that held: 1", "- it holds\n", ", seed 42, consul 1.14.3. ")
                .doesNotContain("- it does not\n");
        assertThat(text).contains("| within | 5 seconds | at most 5 seconds |", "| beyond | 6 seconds **over** |");
    }

    @Test
    void omitsTheSeedIfThereIsNone() {
        assertThat(markdown(TestingRun.withTextEverywhere("why")))
                .contains("Took 3.0 s, why why, agents like why. Run it again: ");
    }

    @Test
    void showsWhichPromisesWereKept() {
        assertThat(markdown(new TestingRun()
                        .at(1, new Promised("stale", "bridge", "m", "n", List.of("u"), true, "1 | 2"))
                        .at(1, new Promised("default", "bridge", "m", "n", List.of("u"), false, "3"))))
                .contains("| stale | bridge | m | yes | 1 \\| 2 |", "| default | bridge | m | **no** | 3 |");
    }

    @Test
    void listsAllRunsAndDetailsThoseThatDidNotPass() throws IOException {
        List<RunReport> runs =
                List.of(run("good", Verdict.PASSED), run("thin", Verdict.VACUOUS), run("bad", Verdict.FAILED));
        String out = Markdown.write(runs, List.of());
        assertThat(out)
                .contains(
                        "| ✅ passed | good |",
                        "| ⚠️ vacuous | thin |",
                        "| ❌ failed | bad |",
                        "\n### bad\n",
                        "\n### thin\n")
                .doesNotContain("\n### good\n");
        assertThat(out.indexOf("| bad |")).isLessThan(out.indexOf("| good |"));
    }

    @Test
    void makesControlCharactersVisible() {
        String bad = "a\u001b[31m\u0007b\u0085c\u009b1md\u202ee";
        String text = markdown(
                new TestingRun(bad).at(1, Check.of(bad, false, "x", bad)).at(2, new RunFinished(Verdict.FAILED, bad)));
        assertThat(TestingRun.controlCharacters(text)).isEmpty();
        assertThat(text).contains("\\u001b[31m\\u0007b");
        assertThat(Markdown.code(bad)).contains("\\u001b[31m\\u0007b c\\u009b1md\\u202ee");
    }

    @Test
    void codeIsASingleLine() {
        assertThat(Markdown.code("a\n# `b``")).isEqualTo("``` a # `b`` ```");
    }

    @Test
    void escapesMarkup() {
        assertThat(Markdown.text("a|b @c ~d~ [e](f) <g> #h\u2028i"))
                .isEqualTo("a\\|b &#64;c \\~d\\~ \\[e\\]\\(f\\) &#60;g&#62; \\#h i");
    }

    private RunReport run(String name, Verdict verdict) throws IOException {
        return RunReader.read(new TestingRun(name)
                .at(1, new RunFinished(verdict, name))
                .write(Files.createTempDirectory(folder, "run")));
    }

    private static Measurement measured(String name, double seconds) {
        return new Measurement(name, seconds, "s", Optional.of(new Bound(5, "s", "formula")));
    }

    private String markdown(TestingRun run) {
        return ReportFormat.MD.text(RunReader.read(run.write(folder)));
    }

    @Test
    void theSummaryNamesTheProviderTheRegionAndTheCost() {
        TestingRun run = new TestingRun()
                .at(
                        1,
                        new Observation.Placed(
                                "digitalocean", List.of(), Optional.of("sgp1"), Optional.empty(), List.of()))
                .at(2, new Observation.Measurement("cost of the cluster so far", 0.09, "USD", Optional.empty()));

        assertThat(Markdown.write(List.of(RunReader.read(run.write(folder))), List.of()))
                .contains("digitalocean", "sgp1", "$0.09");
    }
}
