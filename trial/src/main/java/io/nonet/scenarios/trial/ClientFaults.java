package io.nonet.scenarios.trial;

import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Service;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.observe.Heartbeats;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** Faults on the Nomad client that runs most of the jobs. */
final class ClientFaults {
    private static final int LOSS_PERCENT = 30;
    /** How long a client stays out of reach after its tasks were replaced, so that old and new ones run side by side. */
    private static final Duration SIDE_BY_SIDE = Duration.ofSeconds(5);

    private ClientFaults() {}

    static void powerOff(Stage stage) {
        untilReplaced(stage, stage::powerCut, stage::awaitRequestsWithout);
    }

    static void isolate(Stage stage) {
        untilReplaced(stage, client -> NetworkFault.drop(links(stage, client)), client -> sideBySide(stage));
    }

    static void cutOff(Stage stage) {
        untilReplaced(stage, client -> TaskPartition.drop(links(stage, stage.leave(client))), away -> {
            sideBySide(stage);
            stage.awaitRequestsWithout(away);
        });
    }

    static void freezeAgent(Stage stage) {
        untilReplaced(
                stage,
                client -> new ProcessFault(client.name(), Service.NOMAD, Action.PAUSE),
                client -> sideBySide(stage));
    }

    private static void untilReplaced(Stage stage, Function<NodeSpec, Fault> fault, Consumer<Away> onceReplaced) {
        NodeSpec client = stage.pickClient(any -> true);
        Fault chosen = fault.apply(client);
        if (stage.runsNeededVault(client.name()) && !(chosen instanceof ProcessFault)) {
            throw new InconclusiveException(
                    client.name()
                            + " also runs the only Vault server, without which no replacement starts. Try this with --layout nine.");
        }
        LeaderFaults.moveNomadsLeaderFrom(stage, client);
        Away away = Away.of(client);
        awaitHeartbeats(stage, away);
        stage.withFault(chosen, () -> {
            awaitReplaced(stage, away);
            onceReplaced.accept(away);
        });
    }

    /** A leader that has never heard from a client waits minutes for it. */
    static void awaitHeartbeats(Stage stage, Away away) {
        stage.story.await("wait for a heartbeat of " + away.name(), Polling.SOON.multipliedBy(2), () -> new Heartbeats(
                        stage.cluster, stage.story)
                .await(away.clients()));
    }

    static void awaitReplaced(Stage stage, Away away) {
        stage.waits.forCluster(
                "Nomad gives up " + away.name(),
                Waits.RECOVERY,
                Waits.that(() -> stage.cluster.nomad().nodes().list().stream()
                        .noneMatch(node -> away.has(node.name()) && node.isReady())));
        stage.evaluateSkippedJobs();
        stage.awaitElsewhere(away, Job::notReplaced);
    }

    private static void sideBySide(Stage stage) {
        stage.waits.hold("old and new instances had " + SIDE_BY_SIDE.toSeconds() + " s side by side", SIDE_BY_SIDE);
    }

    static void restartDocker(Stage stage) {
        NodeSpec client = stage.pickClient(group -> group.uses("docker"));
        stage.withFault(new ProcessFault(client.name(), Service.DOCKERD, Action.RESTART), () -> {});
    }

    static void killConsulAgent(Stage stage) {
        String client = stage.pickClient(any -> true).name();
        stage.withClusterFault(
                new ProcessFault(client, Service.CONSUL, Action.KILL),
                () -> stage.waits.forCluster(
                        "Consul reports " + client + " as failed",
                        Waits.RECOVERY,
                        Waits.that(() -> stage.cluster.consul().agent().members().stream()
                                .noneMatch(member -> member.name().equals(client) && member.isAlive()))));
    }

    static void loseDatagrams(Stage stage) {
        Partition links = links(stage, stage.pickClient(any -> true));
        Scope datagrams = new Scope(Scope.Protocols.UDP, Scope.Services.ALL);
        stage.withClusterFault(NetworkFault.of(links, datagrams, new Effect.Loss(LOSS_PERCENT)), () -> {});
    }

    private static Partition links(Stage stage, NodeSpec client) {
        return Partition.isolate(stage.cluster.topology(), client.name());
    }
}
