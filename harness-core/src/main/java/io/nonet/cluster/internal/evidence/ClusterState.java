package io.nonet.cluster.internal.evidence;

import io.nonet.client.consul.HealthCheck;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the agents of a cluster reported at one moment. {@link StateReader} asks them. The texts may have secrets.
 *
 * @param servers a sentence for each system that has no leader, and for each server that does not follow it
 * @param deployments those of all namespaces, like the evaluations and allocations
 * @param listsAllocations false if no server has told them
 * @param checks those that do not pass
 * @param gaps what could not be read, and why
 */
public record ClusterState(
        List<String> servers,
        List<NodeStub> clients,
        List<Scoped<Deployment>> deployments,
        List<Scoped<Evaluation>> evaluations,
        List<Scoped<Allocation>> allocations,
        boolean listsAllocations,
        List<FailingCheck> checks,
        List<String> gaps) {
    /** Something of a job, with the job's namespace. */
    public record Scoped<T>(String namespace, T value) {
        /** A name that begins with that of the job, such as {@code shop} or {@code team/shop}. */
        public String qualify(String name) {
            return namespace.isEmpty() || namespace.equals("default") ? name : namespace + "/" + name;
        }
    }

    /**
     * A check of Consul or Nomad.
     *
     * @param owner a text that contains the id of its allocation, if it has one
     */
    public record FailingCheck(String name, String service, String node, String status, String output, String owner) {
        static FailingCheck of(HealthCheck check) {
            return new FailingCheck(
                    check.name(),
                    check.serviceName(),
                    check.node(),
                    check.status().name().toLowerCase(Locale.ROOT),
                    check.output(),
                    check.serviceId());
        }

        public String title() {
            return "Check \"" + name + "\"" + (service.isEmpty() ? "" : " of service " + service) + " on " + node
                    + " has the status " + status;
        }
    }

    /** All allocations: those with a failed task, then the others that are not well, then the rest. Of equal ones the newest is first. */
    public List<Scoped<Allocation>> worstFirst() {
        return allocations.stream()
                .sorted(Comparator.comparing((Scoped<Allocation> scoped) -> !hasFailed(scoped.value()))
                        .thenComparing(scoped -> !isTroubled(scoped.value()))
                        .thenComparingLong(scoped -> -scoped.value().createIndex()))
                .toList();
    }

    private static boolean hasFailed(Allocation allocation) {
        return allocation.clientStatus().equals("failed")
                || allocation.taskStates().values().stream().anyMatch(TaskState::failed);
    }

    /** Whether it neither runs well, nor has completed. */
    boolean isTroubled(Allocation allocation) {
        return hasFailed(allocation)
                || !List.of("running", "complete").contains(allocation.clientStatus())
                || allocation.taskStates().values().stream().anyMatch(task -> task.restarts() > 0)
                || isUnhealthy(allocation)
                || hasFailingCheck(allocation);
    }

    static boolean isUnhealthy(Allocation allocation) {
        Allocation.DeploymentHealth health = allocation.deploymentStatus();
        return health != null && Boolean.FALSE.equals(health.healthy());
    }

    boolean hasFailingCheck(Allocation allocation) {
        return checks.stream().anyMatch(check -> check.owner().contains(allocation.id()));
    }

    /** Returns a text such as {@code shop.web[0] 3c158ebb on node-2}. */
    public static String title(Scoped<Allocation> scoped) {
        Allocation allocation = scoped.value();
        return scoped.qualify(allocation.name()) + " " + shortId(allocation.id()) + " on " + allocation.nodeName();
    }

    public static String shortId(String id) {
        return id.substring(0, Math.min(8, id.length()));
    }

    /**
     * Returns for each job a sentence about each group that its last evaluation could not place in full.
     *
     * @param areOver whether to return those that a later evaluation has overcome, or the others
     */
    public List<String> failedPlacements(boolean areOver) {
        Map<String, List<Evaluation>> byJob = evaluations.stream()
                .collect(Collectors.groupingBy(
                        scoped -> scoped.qualify(scoped.value().jobId()),
                        TreeMap::new,
                        Collectors.mapping(Scoped::value, Collectors.toList())));
        List<String> sentences = new ArrayList<>();
        byJob.forEach((job, all) -> all.stream()
                .filter(evaluation -> !evaluation.failedGroups().isEmpty())
                .max(Comparator.comparingLong(Evaluation::modifyIndex))
                .filter(failed -> isOver(failed, all) == areOver)
                .ifPresent(failed -> new TreeMap<>(failed.failedGroups())
                        .forEach((group, failure) -> sentences.add("Job %s %s place %d allocation(s) of group %s: %s"
                                .formatted(
                                        job,
                                        areOver ? "earlier could not" : "cannot",
                                        failure.coalescedFailures() + 1,
                                        group,
                                        String.join("; ", failure.reasons()))))));
        return sentences;
    }

    /** By the same rule Nomad cancels a job's blocked evaluation ({@code nestedUpsertEval} in {@code nomad/state/state_store.go}). */
    private static boolean isOver(Evaluation failed, List<Evaluation> ofJob) {
        return ofJob.stream()
                .anyMatch(later -> later.status().equals("complete")
                        && later.failedGroups().isEmpty()
                        && later.modifyIndex() >= failed.modifyIndex());
    }
}
