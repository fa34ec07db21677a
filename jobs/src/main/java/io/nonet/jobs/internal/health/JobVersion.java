package io.nonet.jobs.internal.health;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.Job;
import io.nonet.client.nomad.JobHistory;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A job as it was last submitted or scaled, by anybody. Each wait and assertion on a job is about this version.
 *
 * <p>Only its own allocations count. Nomad gives those that it updates in place the new number, too. A stop is no version of its own. A
 * version that Nomad has made by a rollback was submitted by nobody, so it satisfies nothing until a test has {@linkplain #choose chosen} it.
 */
public final class JobVersion {
    /** The Raft indexes of versions. Nomad itself keeps no trace of the submission of a job that has not changed. */
    private static final Map<Cluster, Set<Long>> CHOSEN = Collections.synchronizedMap(new WeakHashMap<>());

    /** {@code DeploymentStatusDescriptionRollback} in {@code nomad/structs/structs.go}; no field says so. */
    private static final String ROLLBACK = "rolling back to job version";

    private final Cluster cluster;
    private final JobSpec spec;
    private final JobModel model;
    private final long number;
    private final long index;

    private JobVersion(Cluster cluster, JobSpec spec, long number, long index) {
        this.cluster = cluster;
        this.spec = spec;
        this.model = JobReader.read(spec);
        this.number = number;
        this.index = index;
    }

    /**
     * Asks Nomad.
     *
     * @param any any version of the job; it stands in for one that Nomad does not have
     */
    public static JobVersion current(Cluster cluster, JobSpec any) {
        NomadClient nomad = cluster.nomad().inNamespace(any.namespace());
        Optional<JobSpec> found = nomad.jobs().spec(any.id());
        if (found.isEmpty()) {
            return new JobVersion(cluster, any, -1, -1);
        }
        var json = found.get().json();
        Optional<Job> beforeStop = json.path("Stop").asBoolean()
                ? nomad.jobs().history(any.id()).versions().stream()
                        .filter(version -> !version.stop())
                        .findFirst()
                : Optional.empty();
        return new JobVersion(
                cluster,
                found.get(),
                beforeStop.map(Job::version).orElse(json.path("Version").asLong()),
                beforeStop
                        .map(Job::jobModifyIndex)
                        .orElse(json.path("JobModifyIndex").asLong()));
    }

    /** Notes that a test has submitted the version with this Raft index, or goes on with it. */
    public static void choose(Cluster cluster, long jobModifyIndex) {
        CHOSEN.computeIfAbsent(cluster, any -> ConcurrentHashMap.newKeySet()).add(jobModifyIndex);
    }

    /** Returns the job with Nomad's defaults, and the counts that it wants now. */
    public JobSpec spec() {
        return spec;
    }

    public JobModel model() {
        return model;
    }

    public long number() {
        return number;
    }

    /** The Raft index of its submission, which no other version of any job has. */
    public long index() {
        return index;
    }

    /** Whether the job was purged, collected as garbage, or never submitted. */
    public boolean isGone() {
        return number < 0;
    }

    public boolean isStopped() {
        return spec.json().path("Stop").asBoolean();
    }

    /** Whether Nomad had nothing of it left to run. */
    public boolean isDead() {
        return spec.json().path("Status").asText().equals("dead");
    }

    public boolean has(Allocation allocation) {
        return Objects.equals(allocation.jobVersion(), number);
    }

    /** Asks for its deployment. Do so after asking for the allocations: Nomad creates it together with the first of them. */
    public Optional<Deployment> deployment() {
        return deploymentOf(number);
    }

    /** Asks whether Nomad has put this version in place of the one that was last submitted; returns the reason. */
    public Optional<String> rollback() {
        if (number < 1 || CHOSEN.getOrDefault(cluster, Set.of()).contains(index)) {
            return Optional.empty();
        }
        return deploymentOf(number - 1)
                .filter(JobVersion::rollsBack)
                .map(failed -> "Nomad has rolled back version " + failed.jobVersion() + " of job " + spec.id() + ": "
                        + failed.statusDescription());
    }

    public static boolean rollsBack(Deployment deployment) {
        return deployment.status().equals("failed")
                && deployment.statusDescription().contains(ROLLBACK);
    }

    /** Whether its canaries are all healthy, and only an operator can promote them. */
    public static boolean awaitsPromotion(Deployment deployment) {
        return deployment.status().equals("running")
                && deployment.statusDescription().contains("requires manual promotion")
                && deployment.groups().values().stream()
                        .allMatch(group -> group.promoted() || group.healthy() >= group.desiredCanaries());
    }

    /** Why Nomad cannot place allocations now, by their groups. */
    public static Map<String, PlacementFailure> unplaced(List<Evaluation> evaluations) {
        boolean isBlocked = evaluations.stream().anyMatch(one -> one.status().equals("blocked"));
        return isBlocked ? lastFailures(evaluations) : Map.of();
    }

    /** What the scheduler's latest run has not placed. A blocked evaluation may be older than the placement. */
    public static Map<String, PlacementFailure> lastFailures(List<Evaluation> evaluations) {
        return evaluations.stream()
                .filter(one ->
                        one.status().equals("complete") || !one.failedGroups().isEmpty())
                .max(Comparator.comparingLong(Evaluation::modifyIndex))
                .map(Evaluation::failedGroups)
                .orElse(Map.of());
    }

    /** Which instance of the job an allocation is. Those of a job that runs on each client all have one name. */
    public String instanceOf(Allocation allocation) {
        return model.isEverywhere() ? allocation.name() + " on " + allocation.nodeName() : allocation.name();
    }

    /** Whether it is this version's, and has done its work. One that Nomad has stopped before that is {@code complete}, too. */
    public boolean hasCompleted(Allocation allocation) {
        boolean wasCutShort = !allocation.desiredStatus().equals("run")
                && (allocation.taskStates().isEmpty()
                        || allocation.taskStates().entrySet().stream()
                                .anyMatch(task ->
                                        isMain(allocation, task.getKey()) && !hasEndedByItself(task.getValue())));
        return has(allocation)
                && allocation.clientStatus().equals("complete")
                && !wasCutShort
                && !wasOutOfTime(allocation);
    }

    /** From Nomad 2.0.3 on, a client kills it at its group's {@code max_run_duration}, and calls it {@code complete}. */
    public static boolean wasOutOfTime(Allocation allocation) {
        return allocation.clientDescription().contains("max_run_duration");
    }

    boolean isMain(Allocation allocation, String task) {
        return model.tasksOf(allocation.taskGroup()).stream()
                .noneMatch(block -> block.name().equals(task) && !block.isMain());
    }

    /** Nomad also kills tasks that have ended already, and the others once the work is done. It may stop one that never has started. */
    private static boolean hasEndedByItself(TaskState task) {
        List<String> events = task.events().stream().map(TaskState.Event::type).toList();
        if (events.contains("Main Tasks Dead") || events.contains("Leader Task Dead")) {
            return true;
        }
        List<String> untilKilled = events.contains("Killing") ? events.subList(0, events.indexOf("Killing")) : events;
        return untilKilled.lastIndexOf("Terminated")
                > Math.max(untilKilled.lastIndexOf("Restarting"), untilKilled.lastIndexOf("Started"));
    }

    /** Words for an allocation of another version; empty for one of this. */
    public Optional<String> otherVersion(Allocation allocation) {
        return has(allocation) || isGone()
                ? Optional.empty()
                : Optional.of("it has version " + allocation.jobVersion() + ", not " + number);
    }

    public JobHistory history() {
        return cluster.nomad().inNamespace(spec.namespace()).jobs().history(spec.id());
    }

    private Optional<Deployment> deploymentOf(long version) {
        return history().deployments().stream()
                .filter(deployment -> deployment.jobVersion() == version)
                .max(Comparator.comparingLong(Deployment::createIndex));
    }
}
