package io.nonet.trial.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.testing.TestingCluster;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.trial.internal.jobs.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckRunsTest {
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
