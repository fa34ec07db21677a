package io.nonet.cluster;

import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;

/** The known reasons why a service does not answer, with which {@link io.nonet.cluster.internal.Patience} does not wait for it. */
final class Silence {
    private Silence() {}

    /** Whether the host can expect no answer from a service. */
    static boolean isExplained(Cluster cluster, NodeSpec node, Service service) {
        return isExplained(cluster, Link.HOST, node, service);
    }

    /**
     * Whether a fault silences a service or the way to it, its machine is off or gone, or its supervisor has stopped or frozen it.
     *
     * @param caller the name of a node, or {@link Link#HOST}
     */
    static boolean isExplained(Cluster cluster, String caller, NodeSpec node, Service service) {
        return cluster.directory().readFaults().stream().anyMatch(fault -> fault.silences(caller, node, service))
                || cluster.findMachine(node)
                        .map(machine -> !machine.isUp() || isHalted(machine, service))
                        .orElse(true);
    }

    /** By the supervisor's word, and not by the state of the process: an agent that is only starved is stopped most of the time. */
    private static boolean isHalted(Machine machine, Service service) {
        try {
            // The status of the service's logger follows the semicolon.
            String status = machine.services().status(service).replaceFirst(";.*", "");
            return status.startsWith("down:") || status.contains(", paused");
        } catch (MachineException e) {
            return false;
        }
    }
}
