package io.nonet.trial.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.testing.TestingCluster;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.CheckRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckRunsTest {
    @ParameterizedTest
    @CsvSource({"2, 60, false", "999, 1, true"})
    void aCheckThatFailsGetsTheAcceptedTimeToPassAgain(
            int failures, long accepted, boolean stillFails, @TempDir Path folder) {
        AtomicInteger calls = new AtomicInteger();
        JobCheck late = moment -> assertThat(calls.incrementAndGet()).isGreaterThan(failures);
        try (TestingCluster agents = new TestingCluster(folder);
                CheckRuns runs = new CheckRuns(
                        Optional.of(late),
                        phase -> new JobCheck.Moment(agents.cluster(), "any", phase, Map.of()),
                        agents.cluster().timeline())) {
            runs.begin();
            runs.awaitRun();

            runs.awaitPass(Duration.ofSeconds(accepted));

            List<CheckRecord.Run> all = runs.between(0, Long.MAX_VALUE);
            CheckRecord.Run last = all.get(all.size() - 1);
            assertThat(last.error().isPresent()).isEqualTo(stillFails);
            assertThat(Duration.ofNanos(last.start() - all.get(0).start()))
                    .isGreaterThan(Duration.ofSeconds(stillFails ? accepted : 0));
        }
    }

    @Test
    void aCheckThatIsSlowerThanTheFaultsRunsUnderEachOfThem(@TempDir Path folder) {
        try (TestingCluster agents = new TestingCluster(folder)) {
            Timeline timeline = agents.cluster().timeline();
            JobCheck slow = moment -> new Waits(timeline).hold("the check is done", Duration.ofMillis(200));
            try (CheckRuns runs = new CheckRuns(
                    Optional.of(slow),
                    phase -> new JobCheck.Moment(agents.cluster(), "any", phase, Map.of()),
                    timeline)) {
                for (int fault = 1; fault <= 2; fault++) {
                    long proved = timeline.nanos();
                    runs.begin();
                    runs.awaitRun();

                    assertThat(runs.between(proved, timeline.nanos()))
                            .as("runs under fault %d", fault)
                            .isNotEmpty();
                }
            }
        }
    }
}
