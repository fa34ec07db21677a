package io.nonet.cluster;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What operations need to know of an active fault. The module {@code chaos} writes the file.
 *
 * @param node empty for a fault of the network
 * @param service as the file names it, in any case; empty unless the fault is of one service
 * @param dropped the ways on which it drops all packets, each from one name to another
 */
record RecordedFault(String id, String type, String node, String service, boolean freezes, Set<List<String>> dropped) {
    static RecordedFault of(JsonNode entry) {
        JsonNode fault = entry.path("fault");
        return new RecordedFault(
                entry.path("id").asText(),
                fault.path("type").asText(),
                fault.path("node").asText(),
                fault.path(fault.has("agent") ? "agent" : "service").asText(),
                fault.path("action").asText().equalsIgnoreCase("pause"),
                dropped(fault.path("links")));
    }

    private static Set<List<String>> dropped(JsonNode links) {
        if (!links.at("/effect/type").asText().equals("drop")) {
            return Set.of();
        }
        return valuesOf(links.at("/partition/ways"))
                .map(way -> List.of(way.path("from").asText(), way.path("to").asText()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a caller may get no answer from a service, however long it waits. Faults that only slow it down do not count. */
    boolean silences(String caller, NodeSpec target, Service called) {
        return (breaks(target, called) && !type.equals("cpu-starvation"))
                || dropped.contains(List.of(caller, target.name()))
                || dropped.contains(List.of(target.name(), caller));
    }

    /** Whether it is a fault of this service, or of its whole machine. */
    boolean breaks(NodeSpec target, Service broken) {
        return node.equals(target.name()) && (type.equals("machine") || service.equalsIgnoreCase(broken.label()));
    }
}
