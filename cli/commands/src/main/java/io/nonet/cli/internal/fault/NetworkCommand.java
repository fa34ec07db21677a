package io.nonet.cli.internal.fault;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.operator.Operator;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command that injects a fault between nodes, or into the calls to a service. */
abstract class NetworkCommand extends FaultCommand {
    static final String SERVICES =
            "A side may be service:NAME, a job's service. The fault then hits the calls to it from the other side: a service, group:JOB/GROUP, a node, or '*' for all callers.";

    @Option(
            names = "--spare-checks",
            description =
                    "For a service: let its health checks pass, so that it stays listed although callers are hit.")
    private boolean sparesChecks;

    /** Whether it has none of the options that only {@link Operator#network} takes. */
    final boolean isPlain(boolean oneWay) {
        return !sparesChecks && !oneWay && !hasScope();
    }

    private boolean hasScope() {
        return isGiven("--protocol") || isGiven("--service");
    }

    /** The network with only those options that the command line gives. */
    final Operator.Network network(Operator operator, Optional<Effect> effect, Scope scope, boolean oneWay) {
        Operator.Network network = effect.isPresent() ? operator.network().with(effect.get()) : operator.network();
        network = hasScope() ? network.only(scope) : network;
        network = oneWay ? network.oneWay() : network;
        return sparesChecks ? network.sparingChecks() : network;
    }
}
