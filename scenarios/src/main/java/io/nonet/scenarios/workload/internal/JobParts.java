package io.nonet.scenarios.workload.internal;

import com.fasterxml.jackson.databind.JsonNode;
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
