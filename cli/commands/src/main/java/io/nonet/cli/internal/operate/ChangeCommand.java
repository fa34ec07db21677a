package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.fault.Force;
import io.nonet.operator.Operator;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that follows the rules of {@linkplain io.nonet.cluster.internal.running.Operations operations}, unless it is forced. */
abstract class ChangeCommand extends SoleCommand {
    @Mixin
    private Force force = new Force();

    @Override
    public final void call(Operator operator) {
        change(force.applyTo(operator));
    }

    abstract void change(Operator operator);

    static String[] array(List<String> words) {
        return words.toArray(String[]::new);
    }
}
