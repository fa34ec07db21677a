package io.nonet.chaos.link.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Way;
import io.nonet.client.internal.Json;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes what one fault does to the network traffic of tasks, as commands ("orders") for {@link TaskTraffic}, and has the probe calls
 * that verify the effect. For this module only.
 */
public final class TaskOrder {
    public static final String GROUP = "group:";

    /** Nothing listens there, so a node that gets the call refuses it. */
    private static final int CLOSED_PORT = 9;

    private final TaskTraffic traffic;
    private final TaskProbe probe;
    private final BiFunction<Machine, String, ObjectNode> orders;

    /** The nodes that are no clients, and make calls of the proof. */
    private final List<Outsider> outsiders;

    /**
     * A node without tasks, which may have no agent that lists the instances. So it gets those of this moment.
     *
     * @param hit the calls that no client sees, and so need rules here: those to its own instances, and its own to exposed services
     * @param probed its calls that show the fault
     */
    private record Outsider(Machine machine, ArrayNode hit, ArrayNode probed) {
        Outsider(Machine machine) {
            this(machine, Json.object().arrayNode(), Json.object().arrayNode());
        }

        /** Takes its part of a call from a node, or from all. */
        void add(ObjectNode call, String caller, List<String> instances, List<String> exposed) {
            boolean isNamed = caller.equals(machine.node().name());
            List<String> unseen = instances.stream()
                    .filter(instance -> instance.startsWith(machine.address() + ":")
                            || (exposed.contains(instance) && (isNamed || caller.equals(ServiceFault.ANYONE))))
                    .toList();
            add(hit, call, unseen, List.of());
            add(probed, call, unseen, isNamed ? instances : List.of());
        }

        private static void add(ArrayNode calls, ObjectNode call, List<String> fixed, List<String> known) {
            if (!fixed.isEmpty() || !known.isEmpty()) {
                ObjectNode own = call.deepCopy();
                own.putObject("to");
                fixed.forEach(own.putArray("fixed")::add);
                known.forEach(own.putArray("known")::add);
                calls.add(own);
            }
        }
    }

    private TaskOrder(
            TaskTraffic traffic,
            TaskProbe probe,
            List<Outsider> outsiders,
            BiFunction<Machine, String, ObjectNode> orders) {
        this.traffic = traffic;
        this.probe = probe;
        this.outsiders = outsiders;
        this.orders = orders;
    }

    /**
     * An effect on calls to services.
     *
     * @throws TopologyException if a service has no instance; the message lists those that have
     */
    public static TaskOrder ofCalls(
            Cluster cluster,
            Machines machines,
            AgentSystems systems,
            List<Way> ways,
            Effect effect,
            boolean sparesChecks) {
        TaskTraffic traffic = new TaskTraffic(cluster, machines);
        Map<String, ObjectNode> sides = new HashMap<>();
        ArrayNode calls = Json.object().arrayNode();
        List<Outsider> outsiders = machines.all().stream()
                .filter(machine -> !machine.node().is(Role.NOMAD_CLIENT))
                .map(Outsider::new)
                .toList();
        for (Way way : ways) {
            ObjectNode call = calls.addObject()
                    .put("name", TaskTraffic.PROXIES + way.from().replaceAll("[^\\w-]", "."));
            call.set("from", sides.computeIfAbsent(way.from(), name -> side(cluster, machines, systems, name)));
            call.set("to", sides.computeIfAbsent(way.to(), name -> side(cluster, machines, systems, name)));
            if (!way.from().contains(":")) {
                ServiceCatalog catalog = new ServiceCatalog(cluster, systems);
                String service = way.to().substring(ServiceFault.SERVICE.length());
                List<String> instances = catalog.instances(service);
                List<String> exposed = catalog.exposed(service);
                outsiders.forEach(outsider -> outsider.add(call, way.from(), instances, exposed));
                if (!way.from().equals(ServiceFault.ANYONE)) {
                    instances.forEach(call.putArray("known")::add);
                }
            }
        }
        String action = effect instanceof Effect.Refuse
                ? "refuse"
                : effect.cuts() || effect instanceof Effect.Loss ? "drop" : "proxy";
        return new TaskOrder(traffic, new TaskProbe(effect, false), outsiders, (machine, id) -> {
            ObjectNode order = traffic.order(machine, action)
                    .put("sparesChecks", sparesChecks)
                    .put("percent", effect instanceof Effect.Loss loss ? loss.percent() : 100);
            Stream.of("upstream", "downstream")
                    .flatMap(stream -> Effects.toxic(effect, id, stream).stream())
                    .forEach(toxic -> toxic.attributes()
                            .forEach(order.withArray("toxics")
                                    .addObject()
                                    .put("name", toxic.name())
                                    .put("type", toxic.type())
                                    .put("stream", toxic.stream())
                                    .putObject("attributes")::put));
            return order.set("calls", calls);
        });
    }

    private static ObjectNode side(Cluster cluster, Machines machines, AgentSystems systems, String name) {
        ObjectNode side = Json.object();
        if (name.startsWith(ServiceFault.SERVICE)) {
            ServiceCatalog catalog = new ServiceCatalog(cluster, systems);
            String service = name.substring(ServiceFault.SERVICE.length());
            catalog.urls(service).forEach(side.putArray("urls")::add);
            if (side.path("urls").isEmpty()) {
                List<String> known = catalog.names();
                throw new TopologyException(name, "a service of a job", service)
                        .saying("no job's service has this name, or it has no instance now. "
                                + (known.isEmpty()
                                        ? "None has one."
                                        : "These have: " + String.join(", ", known) + "."));
            }
        } else if (name.startsWith(GROUP)) {
            int slash = name.lastIndexOf('/');
            side.putArray("urls")
                    .add(ServiceCatalog.urlOfGroup(name.substring(GROUP.length(), slash), name.substring(slash + 1)));
        } else if (!name.equals(ServiceFault.ANYONE)) {
            side.put("address", machines.of(name).address());
        }
        return side;
    }

    /**
     * Drops what tasks send and get across a partition. In a partition of all nodes, only a majority keeps the containers beside them.
     *
     * @param unprobed ways on which no call can show it
     */
    public static TaskOrder ofNodes(Cluster cluster, Machines machines, Partition partition, Set<Way> unprobed) {
        TaskTraffic traffic = new TaskTraffic(cluster, machines);
        boolean partsAll = partition.waysBetweenNodes().stream()
                        .flatMap(way -> Stream.of(way.from(), way.to()))
                        .distinct()
                        .count()
                == machines.all().size();
        // Each way needs a call from only one of its ends. An isolated client makes them all.
        Map<Way, String> probers = LinkControl.droppingNodes(partition.waysBetweenNodes());
        probers.replaceAll((way, node) -> cluster.topology().node(node).is(Role.NOMAD_CLIENT)
                ? node
                : node.equals(way.from()) ? way.to() : way.from());
        return new TaskOrder(traffic, new TaskProbe(new Effect.Drop(), true), List.of(), (machine, id) -> {
            ObjectNode order = traffic.order(machine, "cut");
            for (Way way : partition.waysBetweenNodes()) {
                boolean sends = way.from().equals(machine.node().name());
                if (sends || way.to().equals(machine.node().name())) {
                    String peer = machines.of(sends ? way.to() : way.from()).address();
                    order.withArray(sends ? "mute" : "deaf").add(peer);
                    if (machine.node().name().equals(probers.get(way))
                            && !unprobed.contains(way)
                            && (sends || !partition.ways().contains(way.reversed()))) {
                        order.withArray("peers").add(peer + ":" + CLOSED_PORT);
                    }
                }
            }
            for (String list : List.of("mute", "deaf")) {
                List<String> spared = new ArrayList<>(
                        machines.all().stream().map(Machine::address).toList());
                order.path(list).forEach(peer -> spared.remove(peer.asText()));
                if (spared.size() == 1
                        || (partsAll && spared.size() <= order.path(list).size())) {
                    order.putArray(list).add(traffic.subnet());
                    spared.forEach(order.putArray(list + "Except")::add);
                }
            }
            return order;
        });
    }

    /** The machines that are up and have a part, each with its order. */
    private Map<Machine, ObjectNode> orders(String id, Function<Outsider, ArrayNode> part) {
        Map<Machine, ObjectNode> all = new LinkedHashMap<>();
        traffic.clients().forEach(client -> all.put(client, orders.apply(client, id)));
        for (Outsider outsider : outsiders) {
            if (!part.apply(outsider).isEmpty() && outsider.machine().isUp()) {
                all.put(outsider.machine(), orders.apply(outsider.machine(), id).set("calls", part.apply(outsider)));
            }
        }
        return all;
    }

    public void install() {
        Map<Machine, ObjectNode> orders = orders("", Outsider::probed);
        // A token needs a leader of Nomad, which a partition does not.
        traffic.install(
                List.copyOf(orders.keySet()),
                orders.values().stream().anyMatch(order -> !order.path("calls").isEmpty()));
    }

    public void apply(String id) {
        Parallel.forEach(
                List.copyOf(orders(id, Outsider::hit).entrySet()),
                order -> TaskTraffic.run(
                        order.getKey(), List.of("apply", id, order.getValue().toString())));
    }

    /** Calls each instance from where its callers are. Returns the calls whose control got through. */
    public List<TaskProbe.Seen> probe(boolean expectsEffect) {
        Map<Machine, ObjectNode> orders = orders("", Outsider::probed);
        orders.values()
                .removeIf(order -> probe.toClosedPort() && order.path("peers").isEmpty());
        return Parallel.map(List.copyOf(orders.entrySet()), order -> {
                    Machine machine = order.getKey();
                    List<String> words =
                            new ArrayList<>(List.of("probe", order.getValue().toString()));
                    words.addAll(probe.words(machine.hostSpeed(), expectsEffect));
                    return TaskTraffic.run(machine, words).stream()
                            .flatMap(line -> probe.read(machine.node().name(), line).stream())
                            .toList();
                })
                .stream()
                .flatMap(List::stream)
                .toList();
    }
}
