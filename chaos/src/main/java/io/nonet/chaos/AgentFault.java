package io.nonet.chaos;

import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A fault of one service on a node, usually an agent. It ends if the node's machine is powered off. */
public sealed interface AgentFault extends NodeFault
        permits CpuStarvationFault, DiskFault, FullClientDisk, OpenFilesFault, ProcessFault, SealFault {

    Service service();

    @Override
    default List<String> targets() {
        return List.of(Footprint.agent(node(), service()));
    }

    @Override
    default void check(Topology topology) {
        List<Service> services = Service.of(topology, topology.node(node()));
        if (!services.contains(service())) {
            String labels = services.stream().map(Service::label).collect(Collectors.joining(", "));
            throw new TopologyException(
                    "service on " + node(), "one of " + labels, service().label());
        }
    }

    @Override
    default Optional<String> onMachine() {
        return Optional.of(node());
    }

    @Override
    default Footprint footprint() {
        return Footprint.breaks(node(), service());
    }
}
