package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.observe.Bound;
import io.nonet.observe.Verdict;
import io.nonet.topology.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StallWatchTest {
    private final AtomicInteger stalls = new AtomicInteger();
    private StallWatch watch;
    private Story story;

    private record Far(NodeSpec node, AtomicInteger stalls) implements PartialMachine {
        @Override
        public Duration timeStalled() {
            return Duration.ofSeconds(stalls.get());
        }
    }

    @BeforeEach
    void stall(@TempDir Path folder) {
        RunningCluster cluster = StandingCluster.of(folder, node -> new Far(node, stalls));
        story = new Story(cluster.timeline());
        watch = new StallWatch(cluster, cluster.machines());
        stalls.set(1);
    }

    @Test
    void aLostWriteFailsInSpiteOfAStall() {
        assertThat(verdict(lostWrite())).isEqualTo(Verdict.FAILED);
    }

    @Test
    void aMissedDeadlineIsExcusedOnlyByAStall() {
        assertThat(verdict(lateElection())).isEqualTo(Verdict.INCONCLUSIVE);
        stalls.set(0);
        assertThat(verdict(lateElection())).isEqualTo(Verdict.FAILED);
    }

    @Test
    void aMissedDeadlineDoesNotHideALostWrite() {
        Throwable late = lateElection();
        late.addSuppressed(lostWrite());

        assertThat(verdict(late)).isEqualTo(Verdict.FAILED);
    }

    private Throwable lostWrite() {
        return catchThrowable(() ->
                story.check("no write is lost", () -> assertThat(List.of("key")).isEmpty()));
    }

    private Throwable lateElection() {
        return catchThrowable(() -> story.measure("election", Duration.ofSeconds(9), new Bound(1, "s", "one timeout")));
    }

    private Verdict verdict(Throwable failure) {
        return TestRun.result(watch.judge(failure, true)).verdict();
    }
}
