package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.cluster.Cluster;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.scenarios.workload.internal.ClientProperties;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.Mounts;
import io.nonet.scenarios.workload.internal.Placement;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.VersionFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** One job of a trial on one cluster. Its methods ask Nomad and Consul, and throw a {@link ClientException} if these do not answer. */
final class Job {
    /** The name of its file. */
    final String file;

    final RunningJob running;
    final List<Group> groups;
    final Substitutes substitutes;
    final JobNeeds.Dispatch dispatch;

    Job(Cluster cluster, JobFile file, PlannedJob planned) {
        JobSpec spec = planned.spec();
        this.file = file.name();
        this.substitutes = planned.substitutes();
        this.dispatch = file.needs().dispatch();
        this.running = new RunningJob(cluster, spec);
        this.groups = JobParts.groups(spec).stream()
                .map(group -> new Group(
                        spec,
                        group,
                        planned.counts().getOrDefault(text(group, "Name"), 0),
                        JobParts.scheduler(cluster.topology())))
                .filter(group -> group.count > 0)
                .toList();
    }

    String id() {
        return running.id();
    }

    JobSpec spec() {
        return running.spec();
    }

    int count() {
        return groups.stream().mapToInt(group -> group.count).sum();
    }

    boolean isSystem() {
        return spec().type().equals("system");
    }

    boolean isBatch() {
        return spec().type().endsWith("batch");
    }

    /** The only client that a group's constraints allow, in a cluster of several. */
    Optional<NodeSpec> onlyClientOf(Group group) {
        Topology topology = running.cluster().topology();
        List<NodeSpec> allowed = ClientProperties.allowing(topology, spec().json(), group.json).stream()
                .filter(client ->
                        Mounts.volumes(group.json).stream().allMatch(name -> mayHaveVolume(topology, client, name)))
                .toList();
        return allowed.size() == 1 && topology.nomadClients().size() > 1 && !isSystem()
                ? Optional.of(allowed.get(0))
                : Optional.empty();
    }

    private static boolean mayHaveVolume(Topology topology, NodeSpec client, String name) {
        Predicate<NodeSpec> has = node -> node.client().hostVolumes().stream()
                .anyMatch(volume -> volume.name().equals(name));
        return has.test(client) || topology.nomadClients().stream().noneMatch(has);
    }

    boolean deploymentMayHang() {
        return isSystem()
                && VersionFacts.SYSTEM_DEPLOYMENTS_HANG.holdsIn(
                        running.cluster().topology());
    }

    boolean looksUp(Job other) {
        return groups.stream().anyMatch(group -> other.groups.stream().anyMatch(group::looksUp));
    }

    /** Why not all instances are healthy; empty if they are, and no others run. */
    Optional<String> shortcomings() {
        return shortcomings(allocation -> true, Map.of());
    }

    /**
     * The same for some of the allocations.
     *
     * @param excused the groups that need only the instances that Nomad has placed
     */
    Optional<String> shortcomings(Predicate<Allocation> counts, Map<Group, String> excused) {
        List<AllocationHealth> all = running.health();
        List<String> found = new ArrayList<>();
        for (Group group : groups) {
            List<AllocationHealth> own = all.stream()
                    .filter(health -> group.has(health.allocation()) && counts.test(health.allocation()))
                    .map(group::withTasks)
                    .toList();
            long healthy = own.stream().filter(AllocationHealth::isHealthy).count();
            long placed =
                    own.stream().filter(health -> isPlaced(health.allocation())).count();
            long wanted = excused.containsKey(group) ? placed : group.count;
            if (healthy != wanted || placed != wanted) {
                found.add(group + " has " + healthy + " of " + group.count + " healthy instances" + why(group, own));
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", found));
    }

    private String why(Group group, List<AllocationHealth> own) {
        String unplaced = unplaced().get(group);
        if (unplaced != null) {
            return ": Nomad cannot place more (" + unplaced + ")";
        }
        return own.stream()
                .filter(health -> !health.isHealthy()
                        && health.allocation().desiredStatus().equals("run"))
                .max(Comparator.comparingLong(health -> health.allocation().createIndex()))
                .map(health -> ": " + name(health.allocation()) + " is not, since "
                        + String.join(", ", health.shortcomings())
                                .replaceFirst("^(?=pending|failed|complete)", "it is "))
                .orElse("");
    }

    /** The groups of which Nomad cannot place an allocation now, each with the reason. */
    Map<Group, String> unplaced() {
        List<Evaluation> evaluations = running.nomad().jobs().history(id()).evaluations();
        Map<Group, String> reasons = new LinkedHashMap<>();
        if (evaluations.stream().anyMatch(evaluation -> evaluation.status().equals("blocked"))) {
            // The scheduler's latest run tells: a blocked evaluation may be older than the placement.
            Map<String, PlacementFailure> failed = evaluations.stream()
                    .filter(evaluation -> evaluation.status().equals("complete")
                            || !evaluation.failedGroups().isEmpty())
                    .max(Comparator.comparingLong(Evaluation::modifyIndex))
                    .map(Evaluation::failedGroups)
                    .orElse(Map.of());
            for (Group group : groups) {
                PlacementFailure failure = failed.get(group.name);
                if (failure != null) {
                    reasons.put(group, Placement.error(spec(), failure));
                }
            }
        }
        return reasons;
    }

    /** The groups that do without an instance while its client is out of reach: by their own wish, or for lack of room. */
    Map<Group, String> notReplaced() {
        Map<Group, String> reasons = unplaced();
        groups.stream()
                .filter(Group::waitsForItsClient)
                .forEach(group -> reasons.put(group, "it waits for its client"));
        return reasons;
    }

    /** Whether an allocation has failed that Nomad will never replace, since its group turns rescheduling off. */
    boolean isGivenUp() {
        List<Allocation> all = running.allocations();
        return !isSystem()
                && groups.stream().anyMatch(group -> {
                    JsonNode policy = reschedule(group.json, spec().json());
                    return !policy.path("Unlimited").asBoolean(true)
                            && policy.path("Attempts").asInt() == 0
                            && all.stream()
                                            .filter(group::has)
                                            .filter(Job::isPlaced)
                                            .count()
                                    < group.count
                            && all.stream()
                                    .anyMatch(one -> group.has(one)
                                            && one.clientStatus().equals("failed")
                                            && one.desiredStatus().equals("run"));
                });
    }

    /** The block {@code reschedule} of a group, or else of its job. Nomad's JSON has two names for it. */
    static JsonNode reschedule(JsonNode group, JsonNode job) {
        return group.hasNonNull("ReschedulePolicy") ? group.path("ReschedulePolicy") : job.path("Reschedule");
    }

    /** Whether an allocation should run, and does or is about to. */
    static boolean isPlaced(Allocation allocation) {
        return allocation.desiredStatus().equals("run")
                && (allocation.isRunning() || allocation.clientStatus().equals("pending"));
    }

    /** Such as {@code web.web[0] on nomad-client-1}. */
    static String name(Allocation allocation) {
        return allocation.name() + " on " + allocation.nodeName();
    }
}
