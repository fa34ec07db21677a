package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.reports.internal.html.Survival;
import io.nonet.scenarios.trial.Disturbance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrialProgressTest {
    private static final List<Disturbance> DRAIN = List.of(Disturbance.DRAINED_CLIENT);
    private static final JobTried FAILED = new JobTried(
            "drained-client",
            Verdict.FAILED,
            "the reason",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty());

    private Instant now = Instant.EPOCH;
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final Timeline timeline = Timeline.start(clock);

    @Test
    void aFileGetsTheStartTheEndAndASignOfLife() {
        TestingTerminal terminal = TestingTerminal.plain();
        TrialProgress progress = begin(terminal, DRAIN, DRAIN);

        timeline.record(Step.finished("a quick step", Duration.ofSeconds(1)));
        timeline.record(Step.started("a long wait"));
        timeline.record(new LogLine("nonet", "readiness", "a passing condition"));
        for (int second = 0; second < 30; second++) {
            now = now.plusSeconds(1);
            progress.tick();
        }
        progress.tried(Disturbance.DRAINED_CLIENT, List.of(FAILED));
        progress.end();

        assertThat(terminal.said().lines()).hasSize(3).allMatch(line -> line.contains("drained-client"));
        assertThat(terminal.said())
                .containsOnlyOnce("a long wait")
                .doesNotContain("quick", "passing", "the reason", "\u001b");
    }

    @Test
    void theStepsOfARehearsalBeforeItsChangeAreThoseOfTheBaseline() {
        List<Disturbance> rounds = List.of(Disturbance.CHANGE, Disturbance.WAY_BACK);
        TrialProgress progress =
                new TrialProgress(TestingTerminal.plain().terminal(), clock, rounds, TrialProgress.Detail.ROUNDS, 1);
        var lane = progress.follow(timeline, rounds);
        timeline.record(Step.started("restart"));

        assertThat(progress.board(80, 24))
                .filteredOn(line -> line.contains("restart"))
                .singleElement()
                .asString()
                .startsWith("baseline");

        lane.begins(List.of(Disturbance.CHANGE));

        assertThat(progress.board(80, 24))
                .filteredOn(line -> line.contains("restart"))
                .singleElement()
                .asString()
                .startsWith("change");
        assertThat(progress.board(80, 24).getFirst()).doesNotContain("queued");
    }

    @Test
    void aFileGetsTheWholeReasonOfAWaitOnce() {
        TestingTerminal terminal = TestingTerminal.plain();
        TrialProgress progress = begin(terminal, DRAIN, DRAIN);
        timeline.record(new LogLine("nonet", "wait", "for many things ".repeat(30) + "OOM"));

        for (int minute = 0; minute < 2; minute++) {
            now = now.plusSeconds(60);
            progress.tick();
        }

        assertThat(terminal.said()).containsOnlyOnce("OOM").contains(" 120 s");
        assertThat(terminal.said().lines()).allMatch(line -> line.length() <= Terminal.WIDTH);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 24})
    void aTerminalShowsTheReasonOfAWait(int height) {
        TrialProgress progress = begin(new TestingTerminal(true, false), Disturbance.chosen(""), DRAIN);
        timeline.record(new LogLine("nonet", "wait", "for many things ".repeat(20) + "x".repeat(90) + " OOM"));

        assertThat(progress.board(80, height))
                .hasSizeLessThan(height)
                .allMatch(line -> line.length() < 80)
                .anyMatch(line -> line.endsWith("OOM"));
    }

    @ParameterizedTest
    @EnumSource
    void whatItIsToldIsPrintedAtEachDetailUntilItEnds(TrialProgress.Detail detail) {
        for (TestingTerminal terminal : List.of(TestingTerminal.plain(), new TestingTerminal(true, false))) {
            TrialProgress progress = new TrialProgress(terminal.terminal(), clock, DRAIN, detail, 1);

            progress.tell("early");
            progress.end();
            progress.tell("late");

            assertThat(terminal.said()).containsOnlyOnce("early").doesNotContain("late");
        }
    }

    @Test
    void aTerminalHasOneLineForEachWithItsWaitAndThenItsResult() {
        TrialProgress progress = begin(new TestingTerminal(true, false), Disturbance.chosen(""), DRAIN);

        timeline.record(Step.started("a long wait"));
        assertThat(progress.board(80, 24)).hasSize(7 + 1).element(1).asString().endsWith("a long wait");

        progress.tried(Disturbance.DRAINED_CLIENT, List.of(FAILED));
        assertThat(progress.board(80, 24)).hasSize(7 + 1).element(1).asString().endsWith(Survival.result(FAILED));
    }

    @Test
    void aSmallWindowShowsWhatRunsAndNoControlCharacter() {
        TrialProgress progress =
                begin(new TestingTerminal(true, false), Disturbance.chosen("all"), List.of(Disturbance.LOST_VAULT));

        timeline.record(Step.started("\u001b[2J\n" + "long ".repeat(30)));

        assertThat(progress.board(40, 10))
                .hasSizeLessThan(10)
                .anyMatch(line -> line.startsWith("lost-vault"))
                .allSatisfy(line -> assertThat(line).hasSizeLessThan(40).doesNotContain("\u001b", "\n"));
    }

    private TrialProgress begin(TestingTerminal terminal, List<Disturbance> all, List<Disturbance> round) {
        TrialProgress progress = new TrialProgress(terminal.terminal(), clock, all, TrialProgress.Detail.ROUNDS, 1);
        progress.follow(timeline, round).begins(round);
        return progress;
    }
}
