package io.nonet.cli.internal.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import io.nonet.junit.Story;
import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BriefProgressTest {
    private final TestingTerminal terminal = TestingTerminal.plain();
    private final Timeline timeline = Timeline.start(Clock.systemUTC());
    private final CaseSummary summary = new CaseSummary();

    @BeforeEach
    void loseALeader() {
        timeline.addListener(new RunProgress(terminal.terminal(), false));
        timeline.addListener(summary);
        for (String leader : List.of("consul-0", "consul-2")) {
            timeline.record(new Observation.LeaderChanged(
                    ClusterSystem.CONSUL, Optional.of(leader), Optional.empty(), Optional.empty()));
        }
        for (FaultStage stage : FaultStage.values()) {
            timeline.record(new Observation.Fault(
                    "f1 kill",
                    "kill",
                    List.of("consul-0/consul"),
                    stage,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()));
        }
        Story story = new Story(timeline);
        story.step("stop the writes", () -> {});
        story.measure("write-outage", 4.31, "s");
        story.measure("acknowledged-writes", 238, "writes");
    }

    @Test
    void aCaseThatPassesShowsItsFaultItsLeadersAndItsOutage() {
        timeline.record(new Observation.RunFinished(Verdict.PASSED, "any"));

        assertThat(terminal.said()).hasLineCount(1).contains("consul-0");
        assertThat(String.join("\n", summary.lines())).containsSubsequence("consul-0", "consul-2", "4.3 s");
    }

    @Test
    void aFailureIsToldInFull() {
        timeline.record(new Observation.RunFinished(Verdict.FAILED, "a write is lost"));

        assertThat(terminal.said()).containsSubsequence("stop the writes", "238 writes", "a write is lost");
    }
}
