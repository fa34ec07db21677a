package io.nonet.pipeline.internal.launch;

import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.function.Function;

/**
 * A job that can run, with its cluster.
 *
 * @param command gives the command line that repeats its trial on a topology
 */
public record FittedJob(ReadJob job, ParsedJobs parsed, FittedCluster cluster, Function<Topology, String> command) {
    TrialRequest request() {
        return job.request();
    }
}
