package io.nonet.cli.internal.fault;

import io.nonet.chaos.Injections;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.OperatorCall;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.image.internal.Scripts;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.Caller;
import java.util.function.Supplier;

/** A command that connects to a cluster, makes one call of its {@link Operator}, and prints what that reports. */
public abstract class OperatorCommand extends ClusterCommand implements OperatorCall {
    @Override
    public final Integer call() {
        checkArguments();
        RunningCluster cluster = connect();
        cluster.timeline().addListener(new StepPrinter(terminal::say, false));
        try (InterruptHandler handler = new InterruptHandler(signal -> interrupted(signal, cluster))) {
            context.watch(name()).during(() -> run(cluster, Operator.on(cluster).reportingTo(new Printer(handler))));
        }
        return finished(cluster);
    }

    /** Refuses what is wrong whatever the cluster is like. */
    protected void checkArguments() {}

    /** By default the cluster must have all its machines. */
    protected RunningCluster connect() {
        return context.attach(name());
    }

    /** Makes the {@link #call(Operator) call}. */
    protected void run(RunningCluster cluster, Operator operator) {
        call(operator);
    }

    /** Gets the call's faults as soon as they are in place. */
    protected void injected(Injections faults) {}

    /** Runs on another thread if the process is told to end. */
    protected void interrupted(InterruptHandler handler, RunningCluster cluster) {
        handler.awaitStep();
    }

    /** Prints the last words, and returns the exit code. */
    protected int finished(RunningCluster cluster) {
        return ExitCode.OK;
    }

    private final class Printer implements Operator.Listener, Caller {
        private final InterruptHandler handler;

        Printer(InterruptHandler handler) {
            this.handler = handler;
        }

        @Override
        public void result(String line) {
            terminal.print(line);
        }

        @Override
        public void step(String description) {
            terminal.say("nonet: " + description);
        }

        @Override
        public void note(String line) {
            terminal.say(line);
        }

        @Override
        public <T> T indivisibly(Supplier<T> work) {
            return handler.step(work);
        }

        @Override
        public void injected(Injections faults) {
            OperatorCommand.this.injected(faults);
        }

        @Override
        public boolean mayBuild() {
            return new Scripts(context.environment()).mayBuild();
        }
    }
}
