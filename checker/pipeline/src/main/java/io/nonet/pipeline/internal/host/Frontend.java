package io.nonet.pipeline.internal.host;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The user interface of the pipeline behind {@code nonet try}. It shows progress, handles an interrupt, and runs the user's check. */
public interface Frontend {
    /** Whether it shows each step, so that jobs must not run at the same time. */
    boolean isVerbose();

    /** One that shows no progress, but only what it is {@linkplain TrialDisplay#tell told}, for jobs that run at the same time. */
    Frontend silent();

    /** Shows a trial of these disturbances on so many clusters. */
    TrialDisplay show(List<Disturbance> disturbances, int clusters);

    /**
     * Does the work of a trial in this thread, and ends it in good order if the process is told to end.
     *
     * @param running the existing cluster that it runs on; empty if it launches new ones
     * @param silence is called first then
     */
    <T> T guard(Optional<String> running, Runnable silence, Supplier<T> work);

    /**
     * Connects to a running cluster.
     *
     * @throws EnvironmentUnusableException if there is none, or it has faults that would be blamed on the jobs
     */
    RunningCluster open(String name);

    /** The user's shell command as a check that runs in a folder. */
    JobCheck check(String command, Path folder);

    InputStream input();

    /** The command line of a trial with these words. */
    String command(List<String> words);
}
