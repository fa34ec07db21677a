package io.nonet.scenarios.workload;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.topology.VersionFacts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The settings of a job that do nothing on a cluster, and of which Nomad does not warn: those that its version ignores, and those that
 * Nonet leaves out since they would keep the job from starting.
 */
final class IgnoredSettings {
    /** The fields of the block {@code update} that need a deployment. */
    private static final List<String> OF_DEPLOYMENTS = List.of(
            "AutoPromote",
            "AutoRevert",
            "Canary",
            "HealthCheck",
            "HealthyDeadline",
            "MinHealthyTime",
            "ProgressDeadline");

    /** The job without what Nonet leaves out. */
    final JobSpec spec;

    final Set<String> warnings = new LinkedHashSet<>();

    private final String version;

    /** @param version of Nomad's servers */
    IgnoredSettings(JobSpec given, String version) {
        this.version = version;
        this.spec = given.with(job -> {
            for (JsonNode group : job.path("TaskGroups")) {
                oldDisconnect(group);
                if (given.type().equals("system")) {
                    updateOfSystemJob(job.path("Update"), group);
                }
                if (VersionFacts.LOGS_IN_TO_CONSUL.holdsFor(version)) {
                    consulIdentities(group);
                }
                if (VersionFacts.IGNORES_LOGS_ENABLED.holdsFor(version)
                        && group.findValues("LogConfig").stream()
                                .anyMatch(logs -> !logs.path("Enabled").asBoolean(true))) {
                    ignores("enabled in logs", group, "Write disabled = true.");
                }
            }
        });
    }

    private void oldDisconnect(JsonNode group) {
        if (!VersionFacts.IGNORES_OLD_DISCONNECT.holdsFor(version)) {
            return;
        }
        if (group.path("MaxClientDisconnect").asLong() > 0) {
            ignores("max_client_disconnect", group, "Write disconnect { lost_after = … }.");
        }
        if (group.path("StopAfterClientDisconnect").asLong() > 0) {
            ignores("stop_after_client_disconnect", group, "Write disconnect { stop_on_client_after = … }.");
        }
        if (group.path("PreventRescheduleOnLost").asBoolean()) {
            ignores("prevent_reschedule_on_lost", group, "Write disconnect { replace = false }.");
        }
    }

    private void updateOfSystemJob(JsonNode ofJob, JsonNode group) {
        JsonNode ofGroup = group.path("Update");
        if (VersionFacts.SYSTEM_DEPLOYMENTS.holdsFor(version)) {
            if (ofJob.path("Stagger").asLong() > 0 || ofGroup.path("Stagger").asLong() > 0) {
                ignores("stagger", group, "It waits until the new instances are healthy, and for min_healthy_time.");
            }
            return;
        }
        String remedy =
                "Before version " + VersionFacts.SYSTEM_DEPLOYMENTS.versions().replace(">= ", "")
                        + " a system job is updated only by max_parallel and stagger in the job's own block.";
        if (ofGroup.isObject()) {
            ignores("the block update", group, remedy);
        }
        List<String> unread = OF_DEPLOYMENTS.stream()
                .filter(field -> !Set.of("", "0", "false").contains(text(ofJob, field)))
                .map(field -> field.replaceAll("(?<=.)(\\p{Lu})", "_$1").toLowerCase(Locale.ROOT))
                .toList();
        if (!unread.isEmpty()) {
            warnings.add(
                    "Nomad " + version + " ignores " + String.join(", ", unread) + " in the block update. " + remedy);
        }
    }

    private void consulIdentities(JsonNode group) {
        for (JsonNode task : group.path("Tasks")) {
            if (task.path("Identities").findValuesAsText("Name").contains("consul_default")) {
                ((ArrayNode) task.path("Identities"))
                        .removeIf(identity -> text(identity, "Name").equals("consul_default"));
                leavesOutIdentity("consul_default of task " + text(task, "Name"));
            }
        }
        group.findValues("Services").stream()
                .flatMap(JsonNode::valueStream)
                .filter(service -> service.hasNonNull("Identity")
                        && !text(service, "Provider").equals("nomad"))
                .forEach(service -> {
                    ((ObjectNode) service).remove("Identity");
                    leavesOutIdentity("of service " + text(service, "Name"));
                });
    }

    private void leavesOutIdentity(String which) {
        warnings.add("Nonet leaves out the identity " + which
                + ": Nomad would log in to Consul with it, and this Consul has no ACLs."
                + " The task gets no token, and needs none.");
    }

    private void ignores(String setting, JsonNode group, String remedy) {
        warnings.add("Nomad " + version + " ignores " + setting + " in group " + text(group, "Name") + ". " + remedy);
    }
}
