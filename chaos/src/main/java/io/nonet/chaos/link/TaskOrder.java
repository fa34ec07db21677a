package io.nonet.chaos.link;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.Json;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Parallel;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** What one fault does to the traffic of tasks, as orders to {@link TaskTraffic}, and the calls that show it. For this module only. */
public final class TaskOrder {
    /** Stands for all callers. */
    public static final String ANYONE = "*";

    public static final String SERVICE = "service:";
    public static final String GROUP = "group:";

    /** Nothing listens there, so a node that gets the call refuses it. */
    private static final int CLOSED_PORT = 9;

    private final TaskTraffic traffic;
    private final TaskProbe probe;
    private final BiFunction<Machine, String, ObjectNode> orders;

    /** The callers that are no clients. They have no rules, but make calls of the proof. */
    private final List<Machine> outsiders;

    private TaskOrder(
            TaskTraffic traffic,
            TaskProbe probe,
            List<Machine> outsiders,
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
    public static TaskOrder ofCalls(Cluster cluster, List<Way> ways, Effect effect, boolean sparesChecks) {
        TaskTraffic traffic = new TaskTraffic(cluster);
        Map<String, ObjectNode> sides = new HashMap<>();
        ArrayNode calls = Json.object().arrayNode();
        for (Way way : ways) {
            ObjectNode call = calls.addObject()
                    .put("name", TaskTraffic.PROXIES + way.from().replaceAll("[^\\w-]", "."));
            call.set("from", sides.computeIfAbsent(way.from(), name -> side(cluster, name)));
            call.set("to", sides.computeIfAbsent(way.to(), name -> side(cluster, name)));
            if (!way.from().equals(ANYONE) && !way.from().contains(":")) {
                // A node that is no client may have no agent that lists them.
                new ServiceCatalog(cluster)
                        .instances(way.to().substring(SERVICE.length()))
                        .forEach(call.putArray("known")::add);
            }
        }
        List<Machine> outsiders = cluster.machines().stream()
                .filter(machine -> !machine.node().is(Role.NOMAD_CLIENT)
                        && sides.containsKey(machine.node().name()))
                .toList();
        String action = effect instanceof Effect.Refuse
                ? "refuse"
                : effect.cuts() || effect instanceof Effect.Loss ? "drop" : "proxy";
        return new TaskOrder(traffic, new TaskProbe(effect, false), outsiders, (machine, id) -> {
            ObjectNode order = traffic.order(machine, action)
                    .put("sparesChecks", sparesChecks)
                    .put("percent", effect instanceof Effect.Loss loss ? loss.percent() : 100);
            Stream.of("upstream", "downstream")
                    .flatMap(stream -> effect.toxic(id, stream).stream())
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

    private static ObjectNode side(Cluster cluster, String name) {
        ObjectNode side = Json.object();
        if (name.startsWith(SERVICE)) {
            ServiceCatalog catalog = new ServiceCatalog(cluster);
            String service = name.substring(SERVICE.length());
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
        } else if (!name.equals(ANYONE)) {
            side.put("address", cluster.machine(name).address());
        }
        return side;
    }

    /** Drops what tasks send and get across a partition. A client that is cut off from all nodes is so from containers beside them, too. */
    public static TaskOrder ofNodes(Cluster cluster, Partition partition) {
        TaskTraffic traffic = new TaskTraffic(cluster);
        return new TaskOrder(traffic, new TaskProbe(new Effect.Drop(), true), List.of(), (machine, id) -> {
            ObjectNode order = traffic.order(machine, "cut");
            for (Way way : partition.waysBetweenNodes()) {
                boolean sends = way.from().equals(machine.node().name());
                if (sends || way.to().equals(machine.node().name())) {
                    String peer = cluster.machine(sends ? way.to() : way.from()).address();
                    order.withArray(sends ? "mute" : "deaf").add(peer);
                    if (sends || !partition.ways().contains(way.reversed())) {
                        order.withArray("peers").add(peer + ":" + CLOSED_PORT);
                    }
                }
            }
            Stream.of("mute", "deaf")
                    .filter(list ->
                            order.path(list).size() == cluster.machines().size() - 1)
                    .forEach(list -> order.putArray(list).add(traffic.subnet()));
            return order;
        });
    }

    private List<Machine> callers() {
        return Stream.concat(traffic.clients().stream(), outsiders.stream()).toList();
    }

    public void install() {
        traffic.install(callers());
    }

    public void apply(String id) {
        Parallel.forEach(
                traffic.clients(),
                client -> TaskTraffic.run(
                        client, List.of("apply", id, orders.apply(client, id).toString())));
    }

    /** Calls each instance from where its callers are. Returns the calls whose control got through. */
    public List<TaskProbe.Seen> probe(boolean expectsEffect) {
        return Parallel.map(callers(), machine -> {
                    List<String> words = new ArrayList<>(
                            List.of("probe", orders.apply(machine, "").toString()));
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
