package io.nonet.cluster.internal.running;

import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells whether there is a known reason why a service does not answer, such as an injected fault.
 * {@link io.nonet.cluster.internal.TimeoutRetry} does not wait for such a service.
 */
public final class KnownOutages {

    private final CurrentTopology topology;
    private final Machines machines;
    private final ClusterDirectory directory;

    public KnownOutages(CurrentTopology topology, Machines machines, ClusterDirectory directory) {
        this.topology = topology;
        this.machines = machines;
        this.directory = directory;
    }

    /** Whether the host can expect no answer from a service. */
    public boolean isExplained(NodeSpec node, Service service) {
        return isExplained(Link.HOST, node, service);
    }

    /**
     * Whether a fault silences a service or the way to it, its machine is off or gone, or its supervisor has stopped or frozen it.
     *
     * @param caller the name of a node, or {@link Link#HOST}
     */
    public boolean isExplained(String caller, NodeSpec node, Service service) {
        return directory.readFaults().stream().anyMatch(fault -> fault.silences(caller, node, service))
                || machines.find(node)
                        .map(machine -> !machine.isUp() || isHalted(status(machine, service)))
                        .orElse(true);
    }

    /** What stays off, down or frozen on a machine until somebody starts it, such as {@code consul-0/consul is down}. */
    public List<String> halted(Machine machine) {
        String node = machine.node().name();
        if (!machine.isUp()) {
            return machine.silence().isPresent() ? List.of() : List.of(node + " is off");
        }
        List<String> halted = new ArrayList<>();
        for (Service service : Service.of(topology.get(), machine.node())) {
            String status = status(machine, service);
            if (isHalted(status) && !status.contains("want up")) {
                halted.add(node + "/" + service.label() + (status.startsWith("down:") ? " is down" : " is frozen"));
            }
        }
        return halted;
    }

    /** Whether one service is {@linkplain #halted halted}, or its machine is off. */
    static boolean isHalted(Machine machine, Service service) {
        if (!machine.isUp()) {
            return machine.silence().isEmpty();
        }
        String status = status(machine, service);
        return isHalted(status) && !status.contains("want up");
    }

    /** By the supervisor's word, and not by the state of the process: an agent that is only starved is stopped most of the time. */
    private static boolean isHalted(String status) {
        return status.startsWith("down:") || status.contains(", paused");
    }

    /** Empty if the machine does not answer. */
    private static String status(Machine machine, Service service) {
        try {
            // The status of the service's logger follows the semicolon.
            return machine.services().status(service).replaceFirst(";.*", "");
        } catch (MachineException e) {
            return "";
        }
    }
}
