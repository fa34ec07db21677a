package io.nonet.trial.internal.run;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.List;

/** Starts a baseline run as a trial does. */
public final class TestingBaseline {
    private TestingBaseline() {}

    public static BaselineRun run(List<RunningJob> jobs, String versions, List<Disturbance> failed) {
        return BaselineRun.run(jobs, versions, failed, 0, Duration.ZERO, ClusterTrial::runBaseline);
    }
}
