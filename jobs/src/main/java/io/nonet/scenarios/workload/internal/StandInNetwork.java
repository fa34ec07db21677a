package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Changes the networks, addresses and checks of a group that would not lead to its stand-ins. */
final class StandInNetwork {
    private StandInNetwork() {}

    static void adapt(JsonNode group, Consumer<String> change) {
        for (ObjectNode network : JobParts.blocks(group, "Networks")) {
            if (text(network, "Mode").startsWith("cni/")) {
                change.accept("a bridge in place of the network " + text(network, "Mode"));
                network.put("Mode", "bridge");
            }
            separatePorts(network, change);
        }
        for (ObjectNode service : JobParts.ofGroupAndTasks(group, "Services")) {
            if (service.at("/Connect/SidecarTask") instanceof ObjectNode task
                    && (!task.path("Config").isEmpty() || !text(task, "Driver").isEmpty())) {
                change.accept("the usual Envoy in Docker for service " + text(service, "Name"));
                task.remove(List.of("Config", "Driver", "User"));
            }
            if (!text(service, "Address").isEmpty()) {
                change.accept("the address of a stand-in for service " + text(service, "Name"));
                service.remove("Address");
            }
            for (ObjectNode check : JobParts.blocks(service, "Checks")) {
                if (StandInPorts.usesTls(check) && text(service, "Provider").equals("nomad")) {
                    // Not every version lets its own checks accept any certificate.
                    change.accept("plain HTTP for the checks of service " + text(service, "Name"));
                    check.put("Protocol", "http");
                } else if (StandInPorts.usesTls(check)
                        && !check.path("TLSSkipVerify").asBoolean()) {
                    change.accept("checks accept the certificate of a stand-in");
                    check.put("TLSSkipVerify", true);
                }
            }
        }
    }

    /** All host networks of a node have the same address, so only one can have a static port. */
    private static void separatePorts(ObjectNode network, Consumer<String> change) {
        Map<Integer, String> owners = new HashMap<>();
        for (ObjectNode port : JobParts.blocks(network, "ReservedPorts")) {
            String own = text(port, "HostNetwork");
            if (!owners.computeIfAbsent(port.path("Value").asInt(), number -> own)
                    .equals(own)) {
                change.accept(
                        "a dynamic port for " + text(port, "Label") + ", since another host network has its number");
                List<ObjectNode> dynamic = JobParts.blocks(network, "DynamicPorts");
                network.putArray("DynamicPorts").addAll(dynamic).add(port.put("Value", 0));
                network.withArray("ReservedPorts").removeIf(port::equals);
            }
        }
    }
}
