package io.nonet.cluster.internal;

import io.nonet.cluster.Service;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The order in which the default clients try the servers of Consul or Nomad. A silent server would cost a call all its time. */
public record ServerOrder(List<NodeSpec> servers, Service service, List<RecordedFault> faults) {
    /** All servers. Those that no fault hits and that reach the most others come first, in the order of the topology. */
    public List<NodeSpec> bestFirst(Optional<NodeSpec> avoided) {
        return servers.stream()
                .sorted(Comparator.comparing(this::isHit)
                        .thenComparingLong(this::lostPeers)
                        .thenComparing(server -> avoided.equals(Optional.of(server))))
                .toList();
    }

    private boolean isHit(NodeSpec server) {
        return faults.stream()
                .anyMatch(fault -> fault.breaks(server, service) || fault.isBetween(Link.HOST, server.name()));
    }

    private long lostPeers(NodeSpec server) {
        return servers.stream()
                .filter(other -> faults.stream().anyMatch(fault -> fault.separates(server, other)))
                .count();
    }
}
