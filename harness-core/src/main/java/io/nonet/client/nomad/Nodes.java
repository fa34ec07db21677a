package io.nonet.client.nomad;

import static io.nonet.client.internal.JsonNodes.forEachField;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Nomad's client nodes. Ids are full UUIDs. */
public final class Nodes {
    private static final BinaryOperator<NodeStub> CURRENT = BinaryOperator.maxBy(
            Comparator.comparing((NodeStub node) -> !node.isDown()).thenComparingLong(NodeStub::createIndex));

    private final HttpApi api;

    Nodes(HttpApi api) {
        this.api = api;
    }

    /** All nodes, including those that are down. */
    public List<NodeStub> list() {
        return api.get("/v1/nodes").send().listOf(NodeStub.class);
    }

    /**
     * The current registration of each client, sorted by name: the latest one that is not down, or else the latest one.
     *
     * <p>A client that has lost its data registers again, with the same name and another id. {@link #list} has both registrations until
     * Nomad collects the old one.
     */
    public List<NodeStub> current() {
        Map<String, NodeStub> byName = new TreeMap<>();
        list().forEach(node -> byName.merge(node.name(), node, CURRENT));
        return List.copyOf(byName.values());
    }

    /** The {@linkplain #current() current} registration of the client with this name; empty if it has none. */
    public Optional<NodeStub> current(String name) {
        return list().stream().filter(node -> node.name().equals(name)).reduce(CURRENT);
    }

    public Optional<Node> read(String id) {
        return api.get("/v1/node/{node}", id).find(Node.class);
    }

    /** The paths of the host volumes that a node offers, by their names; empty if Nomad does not know the node. */
    public Map<String, String> hostVolumes(String id) {
        Map<String, String> paths = new TreeMap<>();
        api.get("/v1/node/{node}", id)
                .find(ObjectNode.class)
                .ifPresent(node -> forEachField(
                        node.path("HostVolumes"),
                        (name, volume) -> paths.put(name, volume.path("Path").asText())));
        return paths;
    }

    /** The allocations on this node, including ended ones. */
    public List<Allocation> allocations(String id) {
        return Allocation.inFull(api.get("/v1/node/{node}/allocations", id))
                .send()
                .listOf(Allocation.class);
    }

    /** Starts to drain a node; it becomes ineligible for new allocations. */
    public void drain(String id, DrainSpec spec) {
        ObjectNode request = Json.object();
        request.putObject("DrainSpec")
                .put("Deadline", spec.deadline().toNanos())
                .put("IgnoreSystemJobs", spec.ignoreSystemJobs());
        api.post("/v1/node/{node}/drain", id).json(request).send();
    }

    /** Cancels the drain of a node; allocations that have moved do not return. Does nothing if it is not draining. */
    public void stopDrain(String id, boolean eligible) {
        ObjectNode request = Json.object().putNull("DrainSpec").put("MarkEligible", eligible);
        api.post("/v1/node/{node}/drain", id).json(request).send();
    }

    /**
     * Sets whether a node is eligible for new allocations.
     *
     * @throws io.nonet.client.ApiException if a draining node is to become eligible
     */
    public void setEligible(String id, boolean eligible) {
        ObjectNode request = Json.object().put("Eligibility", eligible ? "eligible" : "ineligible");
        api.post("/v1/node/{node}/eligibility", id).json(request).send();
    }

    /** Removes a node; its allocations become lost. If its agent runs, it registers again. */
    public void purge(String id) {
        api.post("/v1/node/{node}/purge", id).send();
    }
}
