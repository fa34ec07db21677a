package io.nonet.cluster.internal;

import io.nonet.cluster.MachineException;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The machines of a cluster's nodes. That of a node may be off, or missing. Thread-safe. */
public final class Machines {
    private static final Duration SHORT_LIMIT = Duration.ofSeconds(2);

    private final CurrentTopology topology;
    private final Map<String, Machine> byName = new ConcurrentHashMap<>();

    public Machines(CurrentTopology topology, List<Machine> existing) {
        this.topology = topology;
        existing.forEach(this::add);
    }

    /**
     * The machine of a node.
     *
     * @throws io.nonet.topology.TopologyException if there is no such node; the message lists the nodes
     * @throws MachineException if the machine no longer exists
     */
    public Machine of(String node) {
        return find(topology.get().node(node))
                .orElseThrow(() -> new MachineException(
                        node,
                        "its machine no longer exists; nonet node replace " + node + " --name "
                                + topology.get().name() + " makes a new one"));
    }

    public Machine of(NodeSpec node) {
        return of(node.name());
    }

    /** The machine that runs the cluster's Vault. */
    public Machine ofVault() {
        return of(topology.vaultNode());
    }

    /** The machine of a node; empty if it no longer exists. */
    public Optional<Machine> find(NodeSpec node) {
        return Optional.ofNullable(byName.get(node.name()));
    }

    /** All machines that exist, in node order. */
    public List<Machine> all() {
        return topology.get().nodes().stream()
                .flatMap(node -> find(node).stream())
                .toList();
    }

    /** The machines that are off, in node order. */
    public List<Machine> allOff() {
        return Parallel.byItem(all(), Machine::isUp).entrySet().stream()
                .filter(isUp -> !isUp.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The longest {@linkplain Machine#roundTrip round trip} to a machine. */
    public Duration longestRoundTrip() {
        return all().stream()
                .map(Machine::roundTrip)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The sum of all machines' {@linkplain Machine#timeStalled stalls}. While it grows, a late answer says nothing about the cluster. */
    public Duration totalTimeStalled() {
        return all().stream().map(Machine::timeStalled).reduce(Duration.ZERO, Duration::plus);
    }

    /** The time within which an agent on this node answers a simple call. It is longer on a slow host. */
    public Duration shortLimit(NodeSpec node) {
        return find(node).map(Machine::hostSpeed).orElse(HostSpeed.USUAL).stretch(SHORT_LIMIT);
    }

    /** Takes a node's new machine. */
    public void add(Machine machine) {
        byName.put(machine.node().name(), machine);
    }

    public void remove(NodeSpec node) {
        byName.remove(node.name());
    }

    /** Forgets the machines of nodes that the topology no longer has. */
    public void forgetRemoved() {
        byName.values().removeIf(machine -> !topology.get().nodes().contains(machine.node()));
    }
}
