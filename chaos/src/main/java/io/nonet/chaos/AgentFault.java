package io.nonet.chaos;

import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fault of one service on a node, usually an agent. It ends if the node's machine is powered off. */
interface AgentFault extends NodeFault {
    /**
     * Marks a type of fault that changes something on the node, so that {@link Chaos#healAll} can end it even without a record of it. Stopped
     * and frozen services need none.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Leftover {
        /** A shell script that ends the fault of the agent named {@code $agent}. Its last command succeeds only if there was one. */
        String end();

        /** What was wrong with the agent, such as {@code had a failing disk}. */
        String problem();
    }

    /** A shell script that ends all leftovers on a machine. Prints a line for each, such as {@code consul had a failing disk}. */
    static String endLeftovers() {
        return Fault.Kind.types()
                .flatMap(type -> Stream.ofNullable(type.getAnnotation(Leftover.class)))
                .map(leftover -> leftover.end() + " && echo $agent " + leftover.problem())
                .collect(Collectors.joining("\n", "for agent in consul nomad; do\n", "\ndone"));
    }

    /** Draws a node and one of its agents, and creates a fault for them. */
    static Fault draw(SeededRandom random, Topology topology, BiFunction<String, Agent, Fault> constructor) {
        NodeSpec node = random.oneOf(topology.nodes());
        List<Agent> agents = Stream.of(Agent.values()).filter(node::runs).toList();
        return constructor.apply(node.name(), random.oneOf(agents));
    }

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
