package io.nonet.chaos;

import io.nonet.topology.Topology;
import java.util.List;

/** A fault of one node: of its machine, its clock, or one of its services. */
non-sealed interface NodeFault extends Fault {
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
