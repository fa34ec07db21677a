package io.nonet.cli.internal.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunProgressTest {
    private final TestingTerminal terminal = TestingTerminal.plain();
    private final RunProgress progress = new RunProgress(terminal.terminal());
    private final Timeline timeline = Timeline.start(Clock.systemUTC());

    RunProgressTest() {
        timeline.addListener(progress);
    }

    @Test
    void printsALineForEachResultOnAPlainTerminal() {
        timeline.record(Step.started("the leader is killed"));
        timeline.record(Step.finished("the leader is killed", Duration.ofMillis(1230)));
        timeline.record(new Check("no write is lost", true, Optional.empty(), Optional.empty(), Optional.empty()));

        assertThat(terminal.said().lines())
                .hasSize(2)
                .satisfiesExactly(
                        step -> assertThat(step).endsWith(" s  the leader is killed  1.23 s"),
                        check -> assertThat(check).endsWith(" s  ok: no write is lost"));
    }

    @Test
    void saysWhatItWaitsForAndUntilWhenOnAnyTerminal() {
        TestingTerminal live = new TestingTerminal(true, false);
        Timeline still = new Timeline(Clock.systemUTC(), () -> 0);
        still.addListener(progress);
        still.addListener(new RunProgress(live.terminal()));

        still.record(Step.waiting("wait until the job is healthy", Duration.ofSeconds(90)));

        assertThat(List.of(terminal.said(), live.said()))
                .allSatisfy(said -> assertThat(said).contains("wait until the job is healthy", "90 s"));
    }

    @Test
    void escapesControlCharactersOfTheCluster() {
        TestingTerminal live = new TestingTerminal(true, false);
        timeline.addListener(new RunProgress(live.terminal()));
        timeline.record(Step.started("\u001b[2J"));
        timeline.record(Step.failed("\u001b[2J", Duration.ofSeconds(1), "refused\u202e"));

        assertThat(live.said()).contains("\\u001b[2J …", "\\u001b[2J  FAILED after 1.00 s: refused\\u202e\n");
        assertThat(live.said() + terminal.said()).doesNotContain("\u001b[2J", "\u202e");
    }

    @Test
    void printsNothingAfterAnInterrupt() {
        progress.silence();
        timeline.record(Step.failed("the leader is killed", Duration.ofSeconds(1), "interrupted"));

        assertThat(terminal.said()).isEmpty();
    }
}
