package io.nonet.pipeline.internal.launch;

import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.fit.FittedCluster;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.List;
import java.util.function.Function;

/**
 * A parsed job that can run, with the topology that was adapted to it.
 *
 * @param command gives the command line that repeats its trial on a topology
 */
public record FittedJob(ReadJob job, ParsedJobs parsed, FittedCluster cluster, Function<Topology, String> command) {
    TrialRequest request() {
        return job.request();
    }

    /** Returns a copy on a cluster that was launched for the job. */
    public FittedJob launchedAs(Topology topology) {
        return new FittedJob(
                new ReadJob(job.entry(), job.request(), job.cluster().launchedAs(topology), job.notChecked()),
                parsed,
                new FittedCluster(topology, cluster.assumed(), new ObstacleList(List.of())),
                command);
    }
}
