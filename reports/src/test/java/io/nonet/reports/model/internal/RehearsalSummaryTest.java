package io.nonet.reports.model.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Verdict;
import io.nonet.reports.TestingRun;
import io.nonet.reports.internal.html.Page;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.summary.internal.Narrative;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalSummaryTest {
    private static final String FAILURE =
            "Requests fail.\nThe change: kv_max_value_size = 10 (consul.hcl:3).\nIt showed at this step: start anew.";

    @TempDir
    private Path folder;

    private static JobTried round(String label, Optional<String> failure) {
        List<Finding> findings = new ArrayList<>(
                List.of(new Finding("runbook", Finding.NOTE, "1. restart <a>\n2. start anew", Optional.empty())));
        failure.ifPresent(id -> findings.add(new Finding(id, Finding.FAILURE, FAILURE, Optional.empty())));
        return new JobTried(
                label,
                failure.isPresent() ? Verdict.FAILED : Verdict.PASSED,
                failure.isPresent() ? FAILURE : "done",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new JobTried.Details("web", "web.nomad", List.of(), List.of(), findings, List.of())));
    }

    /** The same step is taken without the change, with it, and on the way back. */
    private RunReport rehearse(Verdict verdict, Optional<String> ofChange, Optional<String> ofWayBack) {
        Step step = Step.finished("start anew", Duration.ofSeconds(1));
        return RunReader.read(new TestingRun("rehearse-web")
                .at(2, step)
                .at(4, step)
                .at(5, round("change", ofChange))
                .at(7, step)
                .at(8, round("way-back", ofWayBack))
                .at(9, new RunFinished(verdict, "The job did not survive"))
                .write(folder));
    }

    private static List<Tone> steps(RunReport run) {
        return run.lanes().stream()
                .flatMap(group -> group.lanes().stream())
                .filter(lane -> lane.name().equals("steps"))
                .flatMap(lane -> lane.bars().stream())
                .map(Bar::tone)
                .toList();
    }

    private static List<Optional<Integer>> failedSteps(RunReport run) {
        return Narrative.rehearsal(run).orElseThrow().runbooks().stream()
                .map(RehearsalSummary.Runbook::failed)
                .toList();
    }

    @Test
    void aChangeThatIsNotSafeIsBlamedWithItsLineAndItsStep() {
        RunReport run = rehearse(Verdict.FAILED, Optional.of("unsafe-change"), Optional.empty());

        assertThat(steps(run)).containsExactly(Tone.DONE, Tone.FAILED, Tone.DONE);
        assertThat(failedSteps(run)).containsExactly(Optional.of(2), Optional.empty());
        assertThat(List.of(Narrative.of(run), Narrative.ofPage(run)))
                .allSatisfy(
                        told -> assertThat(told.outcome()).contains("not safe").doesNotContain("job"));
        assertThat(Page.ofRun(run)).contains("<title>not safe", "consul.hcl:3", "<li>restart &lt;a&gt;</li>");
    }

    @Test
    void aWayBackThatFailsHasItsOwnStepMarked() {
        RunReport run = rehearse(Verdict.FAILED, Optional.empty(), Optional.of("no-way-back"));

        assertThat(steps(run)).containsExactly(Tone.DONE, Tone.DONE, Tone.FAILED);
        assertThat(failedSteps(run)).containsExactly(Optional.empty(), Optional.of(2));
        assertThat(Page.ofRun(run)).contains("<title>not safe, since there is no way back");
    }

    /** A job's result with findings of the form {@code kind id text}. */
    private static JobTried job(String label, String job, Verdict verdict, String... findings) {
        List<Finding> all = Stream.of(findings)
                .map(one -> one.split(" ", 3))
                .map(parts -> new Finding(parts[1], parts[0], parts[2], Optional.empty()))
                .toList();
        return new JobTried(
                label,
                verdict,
                "the reason of " + job,
                Optional.of(100),
                Optional.of(0),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new JobTried.Details(job, job + ".nomad", List.of(), List.of(), all, List.of())));
    }

    private static RehearsalSummary summary(Verdict verdict, JobTried... tried) {
        return new RehearsalSummary(verdict, "overall", List.of(tried), List.of(), false);
    }

    @Test
    void anOutageThatLastsComesFirstWhicheverJobHasIt() {
        JobTried first = job("change", "web", Verdict.FAILED, "failure unsafe-change a step");
        JobTried second = job("change", "api", Verdict.FAILED, "failure not-back 9 of the last 9");
        JobTried mended = job("way-back", "api", Verdict.PASSED);
        JobTried broken = job("way-back", "api", Verdict.FAILED, "failure not-back still");

        assertThat(summary(Verdict.FAILED, first, second, mended).problem().orElseThrow())
                .containsSubsequence("lasts", "until it is rolled back", "9 of the last 9", "a step");
        assertThat(summary(Verdict.FAILED, first, second, broken).problem().orElseThrow())
                .contains("lasts")
                .doesNotContain("rolled back");
        assertThat(summary(Verdict.FAILED, first, mended).problem()).hasValue("a step");
    }

    @Test
    void neitherAFailedStepNorAnInconclusiveJobHidesAnotherFailure() {
        JobTried loses = job("change", "db", Verdict.FAILED, "failure writes-lost 3 writes");

        assertThat(summary(Verdict.FAILED, job("change", "web", Verdict.FAILED, "failure unsafe-change a step"), loses)
                        .problem()
                        .orElseThrow())
                .contains("a step", "3 writes");
        assertThat(summary(Verdict.FAILED, job("change", "web", Verdict.INCONCLUSIVE), loses)
                        .problem())
                .hasValue("3 writes");
    }

    @Test
    void eachFurtherStepIsPartOfTheAnswerOfItsDirection() {
        JobTried plain = job("change", "web", Verdict.PASSED);
        JobTried helped = job("change", "web", Verdict.PASSED, "note further-step bootstrap");
        JobTried back = job("way-back", "web", Verdict.PASSED, "note further-step delete", "note further-step enable");

        assertThat(summary(Verdict.PASSED, plain, back).result()).isEqualTo("safe");
        assertThat(summary(Verdict.PASSED, helped, back).result()).startsWith("safe, ");
        assertThat(summary(Verdict.PASSED, helped, back).details())
                .satisfiesExactly(
                        out -> assertThat(out).contains("bootstrap").doesNotContain("delete"),
                        again -> assertThat(again).contains("Going back", "if you also", "delete", "enable"));
    }

    @Test
    void aSafeChangeHasItsRunbook() {
        RunReport run = rehearse(Verdict.PASSED, Optional.empty(), Optional.empty());

        assertThat(steps(run)).containsOnly(Tone.DONE);
        assertThat(Page.ofRun(run)).contains("<title>safe", "id=\"runbook\"");
    }
}
