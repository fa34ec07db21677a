package io.nonet.trial.internal.run;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.trial.Disturbance;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Runs the trial of a baseline run. A trial starts such a run in turn, so it is given this. */
interface BaselineTrial {
    /**
     * How that trial went.
     *
     * @param ending present if it ended before all its disturbances had run
     */
    record Result(List<JobTried> results, Optional<Ending> ending) {}

    /**
     * Runs the trial.
     *
     * @param recorder gets each result, and returns it
     */
    Result run(
            TrialRequest request,
            List<Disturbance> disturbances,
            RunningCluster cluster,
            UnaryOperator<JobTried> recorder);
}
