package io.nonet.scenarios.workload.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.stream.Stream;

/** Reads parts of a job's JSON. */
public final class JobParts {
    private JobParts() {}

    public static List<JsonNode> groups(JobSpec spec) {
        return spec.json().path("TaskGroups").valueStream().toList();
    }

    public static List<JsonNode> tasks(JobSpec spec) {
        return groups(spec).stream()
                .flatMap(group -> group.path("Tasks").valueStream())
                .toList();
    }

    /** The blocks in a list, to change them. */
    public static List<ObjectNode> blocks(JsonNode parent, String field) {
        return parent.path(field)
                .valueStream()
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** The blocks in a list that both a group and its tasks have, such as {@code Services}. */
    public static List<ObjectNode> ofGroupAndTasks(JsonNode group, String field) {
        return Stream.concat(Stream.of(group), group.path("Tasks").valueStream())
                .flatMap(part -> blocks(part, field).stream())
                .toList();
    }

    /** The ports that a group declares, or the {@code resources} of a task. */
    public static List<ObjectNode> ports(JsonNode groupOrResources) {
        return blocks(groupOrResources, "Networks").stream()
                .flatMap(network ->
                        Stream.of("ReservedPorts", "DynamicPorts").flatMap(kind -> blocks(network, kind).stream()))
                .toList();
    }

    /** The number that a port has inside a group's network; its label if only the allocation knows that. */
    public static String innerPort(JsonNode group, String label) {
        return ports(group).stream()
                .filter(port -> text(port, "Label").equals(label))
                .flatMap(port -> Stream.of(text(port, "To"), text(port, "Value")))
                .filter(number -> number.matches("[1-9]\\d*"))
                .findFirst()
                .orElse(label);
    }

    /** The number of a group's instances; for a system job that on each client. */
    public static int count(JsonNode group) {
        return group.path("Count").asInt(group.path("Scaling").path("Min").asInt(1));
    }

    /** All texts that a task gets from the job file: its driver's settings, its environment and its templates. */
    public static Stream<String> texts(JsonNode task) {
        return Stream.concat(
                Stream.of("Config", "Env").flatMap(field -> values(task.path(field))),
                task.path("Templates").valueStream().map(template -> text(template, "EmbeddedTmpl")));
    }

    /** All texts in a part of a job. */
    public static Stream<String> values(JsonNode json) {
        return json.isTextual() ? Stream.of(json.asText()) : json.valueStream().flatMap(JobParts::values);
    }

    /** Whether a group or one of its tasks has a {@code shutdown_delay}. */
    public static boolean delaysShutdown(JsonNode group) {
        return Stream.concat(Stream.of(group), group.path("Tasks").valueStream())
                .anyMatch(part -> part.path("ShutdownDelay").asLong() > 0);
    }

    /** The version of Nomad that reads and schedules jobs: that of the first server. */
    public static String scheduler(Topology topology) {
        return topology.versions(topology.nomadServers().get(0)).nomad();
    }

    /** A field's text; empty if the field is null or missing. */
    public static String text(JsonNode json, String field) {
        return json.path(field).asText("");
    }
}
