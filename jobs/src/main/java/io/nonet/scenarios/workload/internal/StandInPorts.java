package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** On which ports the stand-ins of a group listen. A job file does not always say which task has a port, so each gets the likeliest. */
final class StandInPorts {
    private final JsonNode group;
    /** The tasks that do not end by themselves. */
    private final List<ObjectNode> lasting;

    StandInPorts(JsonNode group, List<ObjectNode> lasting) {
        this.group = group;
        this.lasting = lasting;
    }

    /** The arguments of the script {@code stand-in} for the ports of each task, by the task's name. */
    Map<String, List<String>> arguments() {
        Map<String, List<String>> arguments = new HashMap<>();
        for (ObjectNode task : lasting) {
            Stream<String> own = labels(JobParts.ports(task.path("Resources")));
            Stream<String> ofGroup = Stream.concat(labels(JobParts.ports(group)), numbers())
                    .distinct()
                    .filter(port -> listensOn(task, port) && !isEnvoys(port));
            arguments.put(
                    text(task, "Name"),
                    Stream.concat(own, ofGroup)
                            .map(port -> variable(task, port) + ":" + options(port))
                            .toList());
        }
        return arguments;
    }

    private static Stream<String> labels(List<ObjectNode> ports) {
        return ports.stream().map(port -> text(port, "Label"));
    }

    private boolean isEnvoys(String port) {
        Set<String> taken =
                MeshProxy.in(group).stream().flatMap(MeshProxy::listensOn).collect(Collectors.toSet());
        return taken.contains(port) || taken.contains(JobParts.innerPort(group, port));
    }

    private Stream<String> numbers() {
        return Stream.concat(
                        JobParts.ofGroupAndTasks(group, "Services").stream().flatMap(StandInPorts::portsOf),
                        MeshProxy.in(group).stream().flatMap(MeshProxy::forwardsTo))
                .filter(port -> port.matches("\\d{1,5}"));
    }

    private static Stream<String> portsOf(JsonNode service) {
        return service.findValuesAsText("PortLabel").stream();
    }

    private boolean listensOn(ObjectNode task, String port) {
        // In a network of its own, a task is in nobody's way.
        return (hasOwnNetwork(task) && (publishes(task, port) || registers(task, port) || port.matches("\\d+")))
                || text(owner(port), "Name").equals(text(task, "Name"));
    }

    private ObjectNode owner(String port) {
        return Collections.min(
                lasting,
                Comparator.comparing((ObjectNode task) -> !publishes(task, port))
                        .thenComparing(this::hasOwnNetwork)
                        .thenComparing(task -> !registers(task, port))
                        .thenComparing(
                                task -> JobParts.texts(task).noneMatch(text -> text.contains("NOMAD_PORT_" + port)))
                        .thenComparing(task -> task.hasNonNull("Lifecycle")));
    }

    static boolean publishes(JsonNode task, String port) {
        return JobParts.values(task.path("Config").path("ports")).anyMatch(port::equals);
    }

    private static boolean registers(JsonNode task, String port) {
        return task.path("Services")
                .valueStream()
                .flatMap(StandInPorts::portsOf)
                .anyMatch(port::equals);
    }

    private boolean isInBridge() {
        return group.path("Networks").findValuesAsText("Mode").contains("bridge");
    }

    boolean hasOwnNetwork(JsonNode task) {
        String mode = text(task.path("Config"), "network_mode");
        return text(task, "Driver").equals("docker") && !mode.equals("host") && !(mode.isEmpty() && isInBridge());
    }

    private String variable(JsonNode task, String port) {
        if (port.matches("\\d+")) {
            return port;
        }
        boolean isMapped = hasOwnNetwork(task)
                || (isInBridge() && !text(task.path("Config"), "network_mode").equals("host"));
        return (isMapped ? "NOMAD_PORT_" : "NOMAD_HOST_PORT_") + port.replaceAll("\\W", "_");
    }

    /** What the checks of a port speak. */
    private String options(String port) {
        Set<String> options = new TreeSet<>();
        for (JsonNode service : JobParts.ofGroupAndTasks(group, "Services")) {
            for (JsonNode check : service.path("Checks")) {
                if (text(text(check, "PortLabel").isEmpty() ? service : check, "PortLabel")
                        .equals(port)) {
                    if (usesTls(check)) {
                        options.add("ssl");
                    }
                    if (text(check, "Type").equals("grpc")) {
                        options.add("http2");
                    }
                }
            }
        }
        return String.join(",", options);
    }

    static boolean usesTls(JsonNode check) {
        return text(check, "Protocol").equals("https")
                || check.path("GRPCUseTLS").asBoolean();
    }
}
