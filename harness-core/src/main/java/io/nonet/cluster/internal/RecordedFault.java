package io.nonet.cluster.internal;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.cluster.Service;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An active fault as the cluster's fault journal has it, with the fields that maintenance operations need. The module {@code chaos} writes
 * that file.
 *
 * @param node empty for a fault of the network
 * @param service as the file names it, in any case; empty unless the fault is of one service
 * @param effect of a network fault, such as {@code drop}
 * @param ways those that have this effect, each from one name to another
 */
public record RecordedFault(
        String id, String type, String node, String service, boolean freezes, String effect, Set<List<String>> ways) {
    static RecordedFault of(JsonNode entry) {
        JsonNode fault = entry.path("fault");
        return new RecordedFault(
                entry.path("id").asText(),
                fault.path("type").asText(),
                fault.path("node").asText(),
                fault.path(fault.has("agent") ? "agent" : "service").asText(),
                fault.path("action").asText().equalsIgnoreCase("pause"),
                fault.at("/links/effect/type").asText(),
                ways(fault.path("links")));
    }

    private static Set<List<String>> ways(JsonNode links) {
        return valuesOf(links.at("/partition/ways"))
                .map(way -> List.of(way.path("from").asText(), way.path("to").asText()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a caller may get no answer from a service, however long it waits. Faults that only slow it down do not count. */
    public boolean silences(String caller, NodeSpec target, Service called) {
        return (breaks(target, called) && !type.equals("cpu-starvation"))
                || (effect.equals("drop") && isBetween(caller, target.name()));
    }

    /** Whether it affects the network between two nodes, or a node and the host, in any direction. */
    boolean isBetween(String one, String other) {
        return ways.contains(List.of(one, other)) || ways.contains(List.of(other, one));
    }

    public boolean separates(NodeSpec one, NodeSpec other) {
        return (effect.equals("drop") || effect.equals("refuse")) && isBetween(one.name(), other.name());
    }

    /** Whether it is a fault of this service, or of its whole machine. */
    public boolean breaks(NodeSpec target, Service broken) {
        return node.equals(target.name()) && (type.equals("machine") || service.equalsIgnoreCase(broken.label()));
    }
}
