package io.nonet.chaos;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonTypeIdResolver;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes a fault; {@link Chaos#inject} injects it.
 *
 * <p>Each type of fault is a record, which can be saved as JSON. {@code docs/internals/extending.md} says how to add one.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.CUSTOM, property = "type")
@JsonTypeIdResolver(TypeNames.class)
public sealed interface Fault permits NetworkFault, NodeFault, ServiceFault, TaskPartition {

    /** The kind of fault, such as {@code partition} or {@code kill}. */
    String kind();

    /** The affected links, agents or machines, as text. */
    List<String> targets();

    /** Kind and targets, such as {@code kill consul-0/consul}. */
    default String description() {
        return kind() + " " + String.join(", ", targets());
    }

    /** What the fault does to its targets, as text, such as {@code SIGKILL}. */
    String deed();

    /**
     * Checks that the topology has all nodes and services that the fault names.
     *
     * @throws io.nonet.topology.TopologyException if one is missing; the message lists the known ones
     */
    void check(Topology topology);

    /** The node whose machine must stay up, because the fault ends when it is powered off; empty if there is none. */
    default Optional<String> onMachine() {
        return Optional.empty();
    }

    /** The parts of the cluster that the fault affects while it is active. */
    Footprint footprint();

    /**
     * The parts of a cluster that a fault affects. A random schedule compares them to decide whether two faults can
     * be active at the same time.
     *
     * @param pairs the pairs of nodes whose traffic the fault changes; {@code from} is the node whose name sorts first
     * @param cuts whether the fault blocks that traffic. Otherwise it changes it in a way that must be measured, such as a latency
     * @param needs the agents that must answer so that the fault and its end can be verified, as {@code node/service}
     * @param breaks the agents that the fault breaks, as {@code node/service}
     */
    record Footprint(Set<Way> pairs, boolean cuts, Set<String> needs, Set<String> breaks) {
        /** The footprint of a fault that breaks these services of one node, and does not affect the network. */
        public static Footprint breaks(String node, Service... services) {
            Set<String> broken =
                    Arrays.stream(services).map(service -> agent(node, service)).collect(Collectors.toSet());
            return new Footprint(Set.of(), false, Set.of(), broken);
        }

        /** An agent as {@code node/service}, such as {@code consul-0/consul}. */
        public static String agent(String node, Service service) {
            return node + "/" + service.label();
        }
    }

    /** What it does to the links between agents; empty if it is no fault of the network. */
    default Optional<LinkFault> linkFault() {
        return Optional.empty();
    }
}
