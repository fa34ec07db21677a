package io.nonet.chaos;

import io.nonet.topology.Topology;
import java.util.List;

/** A fault of one node: of its machine, its clock, or one of its services. */
public sealed interface NodeFault extends Fault permits AgentFault, ClockFault, MachineFault {
    String node();

    @Override
    default List<String> targets() {
        return List.of(node());
    }

    @Override
    default void check(Topology topology) {
        topology.node(node());
    }
}
