package io.nonet.cluster.internal.running;

import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out which other agents a node can connect to right now. It connects as its own agents do, so network faults affect it. */
public final class Reachability {
    /** Twice the longest latency that random faults add to a request and its answer. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private Reachability() {}

    /** Returns the nodes that answer on a port, in their order; none if the first node's machine is off or gone. */
    public static List<NodeSpec> from(
            Machines machines, KnownOutages outages, NodeSpec node, List<NodeSpec> others, Port port) {
        Map<String, NodeSpec> probes = new LinkedHashMap<>();
        for (NodeSpec other : others) {
            machines.find(other)
                    .ifPresent(machine -> probes.put("tcp:" + machine.address() + ":" + port.number() + ":0", other));
        }
        // A link closes the connection if its agent is down, but so may gossip, which does not understand TLS.
        List<String> answers =
                port == Port.CONSUL_SERF || port == Port.NOMAD_SERF ? List.of(" data ", " closed ") : List.of(" data ");
        try {
            Machine machine = machines.of(node);
            // The name of a port begins with that of its service, such as CONSUL_RPC.
            Service service = Service.valueOf(port.name().replaceFirst("_.*", ""));
            String printed = TimeoutRetry.until(
                    machine.hostSpeed().stretch(ANSWER),
                    limit -> probe(machine, probes.keySet(), limit),
                    seen -> probes.entrySet().stream()
                            .anyMatch(probe -> seen.contains(probe.getKey() + " silent ")
                                    && !outages.isExplained(node.name(), probe.getValue(), service)));
            probes.keySet().removeIf(probe -> answers.stream().noneMatch(answer -> printed.contains(probe + answer)));
            return List.copyOf(probes.values());
        } catch (MachineException e) {
            return List.of();
        }
    }

    private static String probe(Machine machine, Set<String> probes, Duration limit) {
        List<String> command = new ArrayList<>(List.of("/usr/local/lib/nonet/probe", "" + limit.toMillis()));
        command.addAll(probes);
        return machine.exec(limit.plusSeconds(10), command).stdout();
    }

    /** Whether a system has a leader, and a node reaches it. Asks the node only while faults are active. */
    public static boolean hasLeader(
            ClusterDirectory directory, Machines machines, KnownOutages outages, AgentSystem system, NodeSpec node) {
        Port port = system.agent() == Agent.CONSUL ? Port.CONSUL_RPC : Port.NOMAD_RPC;
        return system.selfDeclaredLeader()
                .filter(leader -> directory.activeFaults().isEmpty()
                        || !from(machines, outages, node, List.of(leader), port).isEmpty())
                .isPresent();
    }
}
