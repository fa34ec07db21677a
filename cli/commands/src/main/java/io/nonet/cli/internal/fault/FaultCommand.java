package io.nonet.cli.internal.fault;

import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.internal.fault.InjectionGroup;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that injects faults. They stay, or last for a time. */
public abstract class FaultCommand extends OperatorCommand {
    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Heal the fault after this time or on Ctrl-C, then wait until the cluster is ready again"
                    + " (unless other faults are active). Default: return at once; the fault stays until nonet"
                    + " heal.")
    private @Nullable Duration time;

    @Mixin
    private NoRepair noRepair = new NoRepair();

    private final List<Injection> injected = new CopyOnWriteArrayList<>();

    @Override
    public final void call(Operator operator) {
        inject(time == null ? operator : operator.lasting(time));
    }

    protected abstract void inject(Operator operator);

    @Override
    protected RunningCluster connect() {
        return noRepair.applyTo(super.connect());
    }

    @Override
    protected final void run(RunningCluster cluster, Operator operator) {
        try {
            call(operator);
        } finally {
            if (time == null && !injected.isEmpty()) {
                terminal.say("Heal " + (injected.size() == 1 ? "it" : "them") + ": ./nonet heal "
                        + injected.stream().map(Injection::id).collect(Collectors.joining(" "))
                        + NameOption.of(name()));
            }
        }
    }

    @Override
    protected void injected(Injections faults) {
        injected.addAll(faults.each());
    }

    @Override
    protected final void interrupted(InterruptHandler handler, RunningCluster cluster) {
        handler.awaitStep();
        if (time != null) {
            healAtInterrupt(injected, cluster, terminal::say);
        }
    }

    /** Otherwise faults that were meant to end would stay, and the user might not know. */
    static void healAtInterrupt(List<Injection> injected, Cluster cluster, Consumer<String> say) {
        Injections active =
                InjectionGroup.of(injected.stream().filter(Injection::isActive).toList());
        active.each().forEach(injection -> say.accept("nonet: interrupted; healing " + injection.id() + " ..."));
        try {
            Operator.on(cluster)
                    .reportingTo(line -> say.accept("nonet: " + line.replaceFirst("  healed", " is healed")))
                    .heal(active);
        } catch (RuntimeException e) {
            say.accept("nonet: cannot confirm that it is healed: " + e.getMessage());
        }
    }
}
