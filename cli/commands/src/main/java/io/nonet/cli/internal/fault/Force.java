package io.nonet.cli.internal.fault;

import io.nonet.operator.Operator;
import picocli.CommandLine.Option;

/** The option that overrules the refusals of {@link io.nonet.cluster.internal.running.Operations}; picocli mixes it into each command that has them. */
public final class Force {
    @Option(
            names = "--force",
            description = "Go on even if that costs a quorum, or if a fault or an unfinished operation is in the way.")
    private boolean force;

    /** A forced copy if the option was given. */
    public Operator applyTo(Operator operator) {
        return force ? operator.forced() : operator;
    }
}
