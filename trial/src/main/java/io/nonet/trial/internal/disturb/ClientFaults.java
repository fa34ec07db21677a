package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.link.Partition;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Heartbeats;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** Steps that the disturbances of a client share. */
final class ClientFaults {
    /** How long a client stays out of reach after its tasks were replaced, so that old and new ones run side by side. */
    private static final Duration SIDE_BY_SIDE = Duration.ofSeconds(5);

    private ClientFaults() {}

    /** Injects a fault on the client that runs most of the jobs, and keeps it until they run elsewhere. */
    static void untilReplaced(Stage stage, Function<NodeSpec, Fault> fault, Consumer<Away> onceReplaced) {
        NodeSpec client = stage.victims.pickClient(any -> true);
        Fault chosen = fault.apply(client);
        if (stage.victims.runsNeededVault(client.name()) && !(chosen instanceof ProcessFault)) {
            throw new InconclusiveException(
                    client.name()
                            + " also runs the only Vault server, without which no replacement starts. Try this with --layout nine.");
        }
        LeaderFaults.moveNomadsLeaderFrom(stage, client);
        Away away = Away.of(client);
        awaitHeartbeats(stage, away);
        stage.faults.withFault(chosen, () -> {
            awaitReplaced(stage, away);
            onceReplaced.accept(away);
        });
    }

    /**
     * A leader that has never heard from a client waits minutes for it. Any heartbeat since the trial began will do, unless the user has a
     * limit for outages: that must hold for the longest, which begins just after a heartbeat.
     */
    static void awaitHeartbeats(Stage stage, Away away) {
        Duration limit = stage.jobs.timers.servers().heartbeatInterval().plus(Polling.SOON);
        stage.story.await("wait for a heartbeat of " + away.name(), limit, () -> {
            Heartbeats heartbeats = stage.limits.maxOutage().isPresent() && !stage.jobs.areBatchJobs()
                    ? new Heartbeats(stage.cluster, stage.story)
                    : stage.setup.heartbeats();
            heartbeats.await(away.clients());
        });
    }

    static void awaitReplaced(Stage stage, Away away) {
        awaitGivenUp(stage, away);
        stage.comeback.awaitElsewhere(away, TrialJob::notReplaced);
    }

    static void awaitGivenUp(Stage stage, Away away) {
        stage.waits.forCluster(
                "Nomad gives up " + away.name(),
                stage.jobs.timers.recovery(),
                Waits.that(() -> stage.cluster.nomad().nodes().list().stream()
                        .noneMatch(node -> away.has(node.name()) && node.isReady())));
    }

    static void sideBySide(Stage stage) {
        stage.waits.hold("old and new instances had " + SIDE_BY_SIDE.toSeconds() + " s side by side", SIDE_BY_SIDE);
    }

    static Partition links(Stage stage, NodeSpec client) {
        return Partition.isolate(stage.cluster.topology(), client.name());
    }
}
