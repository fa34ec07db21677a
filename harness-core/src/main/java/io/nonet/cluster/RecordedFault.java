package io.nonet.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.NodeSpec;

/**
 * What operations need to know of an active fault. The module {@code chaos} writes the file.
 *
 * @param node empty for a fault of the network
 * @param service as the file names it, in any case; empty unless the fault is of one service
 */
record RecordedFault(String id, String type, String node, String service, boolean freezes) {
    static RecordedFault of(JsonNode entry) {
        JsonNode fault = entry.path("fault");
        return new RecordedFault(
                entry.path("id").asText(),
                fault.path("type").asText(),
                fault.path("node").asText(),
                fault.path(fault.has("agent") ? "agent" : "service").asText(),
                fault.path("action").asText().equalsIgnoreCase("pause"));
    }

    /** Whether it is a fault of this service, or of its whole machine. */
    boolean breaks(NodeSpec target, Service broken) {
        return node.equals(target.name()) && (type.equals("machine") || service.equalsIgnoreCase(broken.label()));
    }
}
