package io.nonet.trial.internal.disturb;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.TaskBlock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Names what differs between two versions of a job, and never a value, which may be secret. Nomad's own diff leaves out volume mounts. */
final class JobChanges {
    /** The blocks whose settings are worth naming one by one. */
    private static final Set<String> OPENED = Set.of("Config", "Env", "Meta", "Resources", "Update");

    private static final Map<String, String> IN_FILES = Map.of(
            "Networks", "network",
            "Services", "service",
            "Templates", "template",
            "Volumes", "volume",
            "VolumeMounts", "volume_mount",
            "Constraints", "constraint",
            "Artifacts", "artifact",
            "RestartPolicy", "restart",
            "ReschedulePolicy", "reschedule",
            "MemoryMB", "memory");

    /** What Nomad notes about a job that it has registered. */
    private static final Set<String> OF_NOMAD = Set.of(
            "Version",
            "Stable",
            "Status",
            "StatusDescription",
            "SubmitTime",
            "CreateIndex",
            "ModifyIndex",
            "JobModifyIndex",
            "NomadTokenID");

    private JobChanges() {}

    /** Returns a text such as {@code config.image of task web}, or {@code group cache (added)}. */
    public static List<String> between(JobSpec old, JobSpec next) {
        return ofBlock(old.json(), next.json(), "").distinct().toList();
    }

    private static Stream<String> ofBlock(JsonNode old, JsonNode next, String of) {
        return changedFields(old, next)
                .filter(field -> !OF_NOMAD.contains(field))
                .flatMap(field -> switch (field) {
                    case "TaskGroups", "Tasks" ->
                        ofNamed(old.path(field), next.path(field), field.equals("Tasks") ? "task " : "group ");
                    default ->
                        settings(field, old.path(field), next.path(field)).map(name -> name + of);
                });
    }

    private static Stream<String> settings(String field, JsonNode old, JsonNode next) {
        if (!OPENED.contains(field)) {
            return Stream.of(inFile(field));
        }
        boolean hasOwnNames = field.matches("Config|Env|Meta");
        return changedFields(old, next)
                .map(inner -> inner.equals(TaskBlock.STANDS_IN_FOR)
                        ? "config"
                        : inFile(field) + "." + (hasOwnNames ? inner : inFile(inner)));
    }

    private static Stream<String> ofNamed(JsonNode old, JsonNode next, String kind) {
        BiFunction<JsonNode, String, JsonNode> find = (list, name) -> valuesOf(list)
                .filter(block -> block.path("Name").asText().equals(name))
                .findFirst()
                .orElse(list.path(-1));
        return Stream.concat(valuesOf(next), valuesOf(old))
                .map(block -> block.path("Name").asText())
                .distinct()
                .flatMap(name -> {
                    JsonNode before = find.apply(old, name);
                    JsonNode after = find.apply(next, name);
                    return before.isMissingNode() || after.isMissingNode()
                            ? Stream.of(kind + name + (before.isMissingNode() ? " (added)" : " (removed)"))
                            : ofBlock(before, after, " of " + kind + name);
                });
    }

    private static Stream<String> changedFields(JsonNode old, JsonNode next) {
        return Stream.concat(next.properties().stream(), old.properties().stream())
                .map(Map.Entry::getKey)
                .distinct()
                .filter(field -> (old.hasNonNull(field) || next.hasNonNull(field))
                        && !old.path(field).equals(next.path(field)));
    }

    private static String inFile(String field) {
        return IN_FILES.getOrDefault(
                field, field.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_").toLowerCase(Locale.ROOT));
    }
}
