package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.jobs.TrialJob;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One of the clusters on which a trial ({@code nonet try}) runs, with callbacks for its progress. One thread calls it. */
public interface TrialCluster {
    /** One that is ready, and takes any disturbance. */
    static TrialCluster of(Cluster cluster) {
        return new TrialCluster() {
            @Override
            public Timeline timeline() {
                return cluster.timeline();
            }

            @Override
            public RunningCluster start() {
                return RunningCluster.of(cluster);
            }
        };
    }

    Timeline timeline();

    /** Returns the cluster once it is ready. */
    RunningCluster start();

    default boolean takes(Disturbance disturbance) {
        return true;
    }

    /** Returns whether a job has to be submitted, which then happens. */
    default boolean takesJob(TrialJob job) {
        return true;
    }

    default boolean runsEarlierVersionOf(TrialJob job) {
        return false;
    }

    /** The jobs are about to start, and the user's engine has pulled their images if it can. */
    default void hasImages() {}

    /** These keep the jobs from starting for now, in place of those that it was told before. They have no secrets. */
    default void found(List<Problem> ofStart) {}

    /** Keeps a text in the folder of its run, in place of an earlier one of this name. Returns the file; empty if it has no folder. */
    default Optional<Path> keep(String name, String text) {
        return Optional.empty();
    }

    /** These disturbances begin, all at once. */
    default void begins(List<Disturbance> round) {}

    /** A disturbance has its result for each job. */
    default void tried(Disturbance disturbance, List<JobTried> results) {}

    /** A disturbance gets no result for now: it is skipped, or will be repeated. */
    default void passesOver(Disturbance disturbance, String why) {}

    /** The trial needs the cluster no longer, and has this verdict on what ran there. */
    default void ends(Ending own) {}
}
