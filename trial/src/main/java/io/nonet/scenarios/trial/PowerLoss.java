package io.nonet.scenarios.trial;

import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.observe.Task;
import java.util.List;

/** Machines that lose their power and return. */
final class PowerLoss {
    private PowerLoss() {}

    /** The client is back before Nomad has given it up. */
    static void ofClient(Stage stage) {
        NodeSpec client = stage.pickClient(any -> true);
        List<Task> before = tasksOn(stage, List.of(client));
        stage.withFault(stage.powerCut(client), () -> {});
        awaitNews(stage, before);
    }

    static void ofAll(Stage stage) {
        List<NodeSpec> nodes = stage.cluster.topology().nodes();
        List<Task> before = tasksOn(stage, nodes);
        nodes.forEach(stage::disturbs);
        stage.withFaults(
                nodes.stream().<Fault>map(node -> new MachineFault(node.name())).toList(),
                "all " + nodes.size() + " machines lost their power",
                stage::hold);
        stage.restartRelay();
        awaitNews(stage, before);
    }

    /** All clients of the datacenter of the client; the servers stay. */
    static void ofDatacenter(Stage stage) {
        Topology topology = stage.cluster.topology();
        String datacenter = topology.datacenter(stage.pickClient(any -> true));
        List<NodeSpec> clients = topology.nodesIn(datacenter).stream()
                .filter(node -> node.is(Role.NOMAD_CLIENT))
                .toList();
        if (clients.stream().anyMatch(client -> client.roles().size() > 1)) {
            throw new InconclusiveException("Clients of datacenter " + datacenter
                    + " are servers, too, which must stay. Try this with --layout nine.");
        }
        clients.forEach(stage::disturbs);
        Away away = new Away("datacenter " + datacenter, clients);
        ClientFaults.awaitHeartbeats(stage, away);
        stage.withFaults(
                clients.stream().map(stage::powerCut).toList(),
                "the clients of " + away.name() + " lost their power",
                () -> {
                    ClientFaults.awaitReplaced(stage, away);
                    stage.awaitRequestsWithout(away);
                    stage.hold();
                });
    }

    private static List<Task> tasksOn(Stage stage, List<NodeSpec> nodes) {
        return stage.jobs.all.stream()
                .flatMap(job -> nodes.stream()
                        .flatMap(node -> job.running.runningOn(node).stream())
                        .flatMap(one -> Task.of(job.running.nomad(), one.id()).stream()))
                .filter(task -> task.state().state().equals("running"))
                .toList();
    }

    /** Until a client reports, the servers call its dead tasks running. */
    private static void awaitNews(Stage stage, List<Task> before) {
        stage.waits.until("Nomad knows that the tasks have ended", Waits.RECOVERY, Waits.that(() -> before.stream()
                .allMatch(task -> {
                    Task now = task.reload();
                    return now.allocation().isEnded()
                            || !now.state().events().equals(task.state().events());
                })));
    }
}
