package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.link.Partition;
import io.nonet.jobs.internal.steps.Heartbeats;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** The steps that several disturbances of a Nomad client share, such as waiting until its allocations are replaced. */
final class ClientFaults {
    /** How long a client stays out of reach after its tasks were replaced, so that old and new ones run side by side. */
    private static final Duration SIDE_BY_SIDE = Duration.ofSeconds(5);

    private ClientFaults() {}

    /** Injects a fault on the client that runs most of the jobs, and keeps it until they run elsewhere. */
    static void untilReplaced(
            RoundContext context, Function<NodeSpec, Fault> fault, Consumer<AbsentClients> onceReplaced) {
        NodeSpec client = context.victims.pickClient(any -> true);
        Fault chosen = fault.apply(client);
        if (context.victims.runsNeededVault(client.name()) && !(chosen instanceof ProcessFault)) {
            throw new InconclusiveException(
                    client.name()
                            + " also runs the only Vault server, without which no replacement starts. Try this with --layout nine.");
        }
        LeaderFaults.moveNomadsLeaderFrom(context, client);
        AbsentClients away = AbsentClients.of(client);
        awaitHeartbeats(context, away);
        context.faults.withFault(chosen, () -> {
            awaitReplaced(context, away);
            onceReplaced.accept(away);
        });
    }

    /**
     * A leader that has never heard from a client waits minutes for it. Any heartbeat since the trial began will do, unless the user has a
     * limit for outages: that must hold for the longest, which begins just after a heartbeat.
     */
    static void awaitHeartbeats(RoundContext context, AbsentClients away) {
        Duration limit = context.jobs.timers.servers().heartbeatInterval().plus(Polling.SOON);
        context.story.await("wait for a heartbeat of " + away.name(), limit, () -> {
            Heartbeats heartbeats = context.limits.maxOutage().isPresent() && !context.jobs.areBatchJobs()
                    ? new Heartbeats(context.cluster, context.cluster.systems(), context.story)
                    : context.setup.heartbeats();
            heartbeats.await(away.clients());
        });
    }

    static void awaitReplaced(RoundContext context, AbsentClients away) {
        awaitGivenUp(context, away);
        context.recovery.awaitElsewhere(away, TrialJob::notReplaced);
    }

    static void awaitGivenUp(RoundContext context, AbsentClients away) {
        context.waits.forCluster(
                "Nomad gives up " + away.name(),
                context.jobs.timers.recovery(),
                Waits.that(() -> context.cluster.nomad().nodes().list().stream()
                        .noneMatch(node -> away.has(node.name()) && node.isReady())));
    }

    static void sideBySide(RoundContext context) {
        context.waits.hold("old and new instances had " + SIDE_BY_SIDE.toSeconds() + " s side by side", SIDE_BY_SIDE);
    }

    static Partition links(RoundContext context, NodeSpec client) {
        return Partition.isolate(context.cluster.topology(), client.name());
    }
}
