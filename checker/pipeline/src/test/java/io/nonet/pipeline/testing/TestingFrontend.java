package io.nonet.pipeline.testing;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.host.TrialDisplay;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Enough to read jobs, but not to try them. */
public final class TestingFrontend implements Frontend {
    @Override
    public boolean isVerbose() {
        return false;
    }

    @Override
    public Frontend silent() {
        return this;
    }

    @Override
    public TrialDisplay show(List<Disturbance> disturbances, int clusters) {
        throw new AssertionError("no trial runs");
    }

    @Override
    public <T> T guard(Optional<String> running, Runnable silence, Supplier<T> work) {
        return work.get();
    }

    @Override
    public RunningCluster open(String name) {
        throw new AssertionError("no trial runs");
    }

    @Override
    public JobCheck check(String command, Path folder) {
        return moment -> {
            throw new AssertionError("no trial runs");
        };
    }

    @Override
    public InputStream input() {
        return InputStream.nullInputStream();
    }

    @Override
    public String command(List<String> words) {
        return String.join(" ", words);
    }
}
