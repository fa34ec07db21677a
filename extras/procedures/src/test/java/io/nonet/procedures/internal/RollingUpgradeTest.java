package io.nonet.procedures.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollingUpgradeTest {
    private static final Topology NINE = Topology.nineNodes();

    @Test
    void upgradesServersFirstAndTheLeaderAsTheLastServer() {
        assertThat(order(Agent.NOMAD, "nomad-server-0"))
                .containsExactly(
                        "nomad-server-1",
                        "nomad-server-2",
                        "nomad-server-0",
                        "nomad-client-0",
                        "nomad-client-1",
                        "nomad-client-2");
        assertThat(order(Agent.CONSUL, "consul-1"))
                .startsWith("consul-0", "consul-2", "consul-1", "nomad-server-0")
                .hasSize(9);
    }

    private static List<String> order(Agent agent, String leader) {
        List<NodeSpec> left = new ArrayList<>(
                NINE.nodes().stream().filter(node -> agent.runsOn(node.role())).toList());
        List<String> order = new ArrayList<>();
        while (!left.isEmpty()) {
            NodeSpec next = RollingUpgrade.next(agent, left, () -> NINE.node(leader));
            order.add(next.name());
            left.remove(next);
        }
        return order;
    }
}
