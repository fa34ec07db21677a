package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.fault.Undisturbed;
import io.nonet.cli.internal.test.TestInterrupt;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.host.TrialDisplay;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.support.internal.ShellWord;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Shows the trials of {@code nonet try} on the terminal. */
record TerminalFrontend(CliContext context, TrialProgress.Detail detail, String name) implements Frontend {
    public TerminalFrontend(CliContext context, boolean isVerbose) {
        this(context, isVerbose ? TrialProgress.Detail.STEPS : TrialProgress.Detail.ROUNDS, "try");
    }

    /** Creates a frontend for another command that runs trials. */
    TerminalFrontend of(String command) {
        return new TerminalFrontend(context, detail, command);
    }

    @Override
    public boolean isVerbose() {
        return detail == TrialProgress.Detail.STEPS;
    }

    @Override
    public Frontend silent() {
        return new TerminalFrontend(context, TrialProgress.Detail.NONE, name);
    }

    @Override
    public TrialDisplay show(List<Disturbance> disturbances, int clusters) {
        return new TrialProgress(context.terminal(), context.clock(), disturbances, detail, clusters);
    }

    @Override
    public <T> T guard(Optional<String> running, Runnable silence, Supplier<T> work) {
        return TestInterrupt.guard(
                detail == TrialProgress.Detail.NONE ? context.with(Terminal.silent()) : context,
                running,
                silence,
                work);
    }

    @Override
    public RunningCluster open(String name) {
        RunningCluster cluster = context.open(name);
        Undisturbed.require(cluster, cluster.directory(), cluster.operations());
        return cluster;
    }

    @Override
    public JobCheck check(String command, Path folder) {
        return new UserCheck(context.in(folder), command);
    }

    @Override
    public InputStream input() {
        return Terminal.input();
    }

    @Override
    public String command(List<String> words) {
        return "./nonet " + name + " " + ShellWord.line(words);
    }
}
