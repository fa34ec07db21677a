package io.nonet.reports.model.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Verdict;
import io.nonet.reports.TestingRun;
import io.nonet.reports.internal.html.Page;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.Narrative;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalSummaryTest {
    private static final String FAILURE =
            "Requests fail.\nThe change: kv_max_value_size = 10 (consul.hcl:3).\nIt showed at step 2: start anew.";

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
        return RehearsalSummary.of(run).orElseThrow().runbooks().stream()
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

    @Test
    void aSafeChangeHasItsRunbook() {
        RunReport run = rehearse(Verdict.PASSED, Optional.empty(), Optional.empty());

        assertThat(steps(run)).containsOnly(Tone.DONE);
        assertThat(Page.ofRun(run)).contains("<title>safe", "id=\"runbook\"");
    }
}
