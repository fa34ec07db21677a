package io.nonet.scenarios.trial;

import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Service;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import java.util.List;

/** Faults on the leader of Consul or Nomad. */
final class LeaderFaults {
    private LeaderFaults() {}

    static void kill(Stage stage, AgentSystem system) {
        NodeSpec leader = leader(stage, system);
        untilNewLeader(stage, system, leader, new ProcessFault(leader.name(), system.service(), Action.KILL));
    }

    static void isolate(Stage stage, AgentSystem system) {
        NodeSpec leader = leader(stage, system);
        untilNewLeader(
                stage, system, leader, NetworkFault.drop(Partition.isolate(stage.cluster.topology(), leader.name())));
    }

    static void fillConsulsDisk(Stage stage) {
        NodeSpec leader = leader(stage, stage.cluster.consulSystem());
        stage.withClusterFault(new DiskFault(leader.name(), Service.CONSUL, DiskFault.Failure.FULL), () -> {});
    }

    private static void untilNewLeader(Stage stage, AgentSystem system, NodeSpec leader, Fault fault) {
        List<NodeSpec> others = system.servers().stream()
                .filter(server -> !server.equals(leader))
                .toList();
        if (others.size() < 2) {
            throw new InconclusiveException("the cluster has too few servers to elect another leader");
        }
        stage.withClusterFault(
                fault,
                () -> stage.waits.forCluster(
                        "the other servers elect a leader", Waits.RECOVERY, Waits.that(() -> !system.leader(others)
                                .equals(leader))));
    }

    private static NodeSpec leader(Stage stage, AgentSystem system) {
        return stage.disturbs(
                stage.story.await("wait until all servers name one leader", Polling.SOON, () -> Polling.await(
                                "a leader that all servers agree on", Polling.SOON)
                        .until(system::leader, any -> true)));
    }
}
