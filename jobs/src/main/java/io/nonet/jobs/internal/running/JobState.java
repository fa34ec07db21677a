package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * A snapshot of a job's allocations, deployment and evaluations, taken in one poll of a wait. It tells what the job still lacks at that
 * moment.
 *
 * @param job with the specification of that version
 * @param all the allocations of all versions
 * @param without the clients on which none may run
 */
public record JobState(
        JobVersion version,
        SubmittedJob job,
        List<AllocationHealth> all,
        Optional<Deployment> deployment,
        List<Evaluation> evaluations,
        Set<String> without) {
    private static final int MOST_LISTED = 10;

    /** Triggers of evaluations that stop allocations which run. Others, such as that of a delayed reschedule, may be pending for hours. */
    private static final Set<String> MOVES = Set.of("alloc-stop", "node-drain");

    /** @param withChecks whether to ask for the checks of its services, which needs Consul and the clients */
    static JobState read(SubmittedJob any, boolean withChecks, Set<String> without) {
        JobVersion version = JobVersion.current(any.cluster(), any.spec());
        SubmittedJob job = any.inVersion(version);
        // Before the allocations, so that an evaluation that is complete has placed its own.
        List<Evaluation> evaluations = version.history().evaluations();
        List<AllocationHealth> all = withChecks
                ? new JobHealth(job).withOutputs()
                : job.allocations().stream()
                        .map(one -> Shortcomings.of(job.nomad(), one, List.of(), List.of(), List.of()))
                        .toList();
        return new JobState(version, job, all, version.deployment(), evaluations, without);
    }

    List<Allocation> allocations() {
        return all.stream().map(AllocationHealth::allocation).toList();
    }

    /** Returns the allocations of any version that should run, and do or are about to. */
    List<AllocationHealth> live() {
        return all.stream()
                .filter(one -> one.allocation().desiredStatus().equals("run")
                        && Set.of("pending", "running")
                                .contains(one.allocation().clientStatus()))
                .toList();
    }

    /** The last attempt of this version at each instance. */
    Collection<Allocation> newest() {
        return allocations().stream()
                .filter(version::has)
                .collect(Collectors.toMap(
                        version::instanceOf,
                        one -> one,
                        BinaryOperator.maxBy(Comparator.comparingLong(Allocation::createIndex)),
                        TreeMap::new))
                .values();
    }

    /** Empty if each instance that Nomad wants is healthy, no other runs, and the deployment has succeeded. */
    Optional<String> lackOfHealth() {
        if (version.isStopped()) {
            return Optional.of("it is stopped");
        }
        return lackOfInstances().or(this::unhealthy).or(this::unfinishedDeployment);
    }

    /** Empty if the machines agree: each instance has its processes, and no other copy has any, except on the clients that are left out. */
    Optional<String> lackOnMachines() {
        List<Allocation> relevant = allocations().stream()
                .filter(one -> !without.contains(one.nodeName()))
                .toList();
        List<Allocation> instances =
                live().stream().map(AllocationHealth::allocation).toList();
        ClientView view = new ClientView(job.cluster(), job.cluster().machines(), version.model(), relevant);
        for (Allocation one : relevant) {
            Optional<String> lack = instances.contains(one)
                    ? view.whyNotServing(one)
                    : Optional.of("this copy still runs").filter(any -> view.runs(one));
            if (lack.isPresent()) {
                return Optional.of(one.name() + " " + one.id() + " on " + one.nodeName() + ": " + lack.get());
            }
        }
        return Optional.empty();
    }

    /** Empty if this many instances are healthy, and no other runs. */
    public Optional<String> lackOfHealth(int count) {
        return live().size() == count
                ? unhealthy()
                : Optional.of("it has " + live().size() + " allocations that should run, not " + count);
    }

    private Optional<String> unhealthy() {
        long good = live().stream()
                .filter(one -> one.isHealthy() && counts(one.allocation()))
                .count();
        return good == live().size()
                ? pendingMove()
                : Optional.of(good + " of " + live().size() + " allocations are healthy and of version "
                        + version.number() + (without.isEmpty() ? "" : " on other clients"));
    }

    /** An allocation that is to be stopped looks as before until the scheduler has run. */
    private Optional<String> pendingMove() {
        return evaluations.stream()
                .filter(one -> one.status().equals("pending") && MOVES.contains(one.triggeredBy()))
                .map(one -> "Nomad is about to stop an allocation: its evaluation " + one.id() + " is pending")
                .findFirst();
    }

    private boolean counts(Allocation allocation) {
        return version.has(allocation) && !without.contains(allocation.nodeName());
    }

    /** Empty if each group has the allocations that Nomad wants, all of this version, whatever their health. */
    Optional<String> lackOfInstances() {
        for (GroupBlock group : version.model().groups()) {
            long placed = live().stream()
                    .map(AllocationHealth::allocation)
                    .filter(one -> one.taskGroup().equals(group.name()) && version.has(one))
                    .count();
            if (!version.model().isEverywhere() && placed != group.count()) {
                return Optional.of("group " + group.name() + " has " + placed + " of " + group.count()
                        + " allocations of version " + version.number());
            }
        }
        if (!live().stream().map(AllocationHealth::allocation).allMatch(version::has)) {
            return Optional.of("an earlier version than " + version.number() + " still runs");
        }
        return version.model().isEverywhere() ? lackOfClients() : Optional.empty();
    }

    /** Only the scheduler knows on which clients it wants a system job. */
    private Optional<String> lackOfClients() {
        List<GroupBlock> groups = version.model().groups();
        if (live().isEmpty() && groups.stream().anyMatch(group -> group.count() > 0)) {
            return Optional.of("it runs on no client");
        }
        List<String> clients = job.cluster().topology().nomadClients().stream()
                .map(NodeSpec::name)
                .toList();
        for (Allocation last : newest()) {
            boolean isDown = Set.of("failed", "lost", "unknown").contains(last.clientStatus());
            if (isDown && counts(last) && clients.contains(last.nodeName())) {
                return Optional.of("it does not run on " + last.nodeName());
            }
        }
        if (!version.model().isSystem()) {
            return Optional.empty();
        }
        JobPlan plan = job.nomad().jobs().plan(version.spec());
        return groups.stream()
                .filter(group -> plan.updates(group.name()).place() > 0)
                .map(group -> "group " + group.name() + " is missing on "
                        + plan.updates(group.name()).place() + " client(s)")
                .findFirst();
    }

    private Optional<String> unfinishedDeployment() {
        boolean mayHang = version.model().isSystem()
                && VersionFacts.SYSTEM_DEPLOYMENTS_HANG.holdsIn(job.cluster().topology());
        return deployment
                .filter(found -> !found.status().equals("successful"))
                .filter(found -> !(mayHang && found.status().equals("running")))
                .map(found -> "its deployment has not succeeded");
    }

    /** Empty if a batch job is over, and has completed each instance. */
    Optional<String> lackOfCompletion() {
        long complete = newest().stream().filter(version::hasCompleted).count();
        long wanted = version.model().isEverywhere()
                ? Math.max(1, newest().size())
                : version.model().groups().stream().mapToInt(GroupBlock::count).sum();
        // A job that was dead is not so between its stop and the scheduler's next run.
        boolean isOver = version.isDead() || version.isStopped();
        return complete >= wanted && isOver && unplaced().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        complete + " of " + wanted + " allocations of version " + version.number() + " have completed");
    }

    boolean revertsByItself() {
        return version.model().groups().stream()
                .anyMatch(group -> group.update().autoRevert().orElse(false));
    }

    boolean hasPendingEvaluation() {
        return evaluations.stream().anyMatch(one -> one.status().equals("pending"));
    }

    /** A sentence for each group of which Nomad cannot place an allocation. */
    List<String> unplaced() {
        // Nomad does not wait for a client that suits a system job, and reports a failure also if only some do not.
        boolean isNowhere = version.model().isEverywhere() && newest().isEmpty() && !hasPendingEvaluation();
        Map<String, PlacementFailure> failures =
                isNowhere ? JobVersion.lastFailures(evaluations) : JobVersion.unplaced(evaluations);
        if (isNowhere && failures.isEmpty()) {
            return List.of("Nomad has found no eligible client for its constraints, datacenters and drivers");
        }
        return new TreeMap<>(failures)
                .entrySet().stream()
                        .map(group -> "Nomad cannot place group " + group.getKey() + ": "
                                + Placement.error(version.spec(), group.getValue()))
                        .toList();
    }

    /** Returns its placements, its deployment and its allocations, in lines that each begin with a line break. */
    String described() {
        List<String> lines = new ArrayList<>(unplaced());
        deployment
                .filter(found -> !found.status().equals("successful"))
                .ifPresent(found -> lines.add("its deployment: " + found.statusDescription()));
        List<AllocationHealth> worstFirst = all.stream()
                .filter(one ->
                        version.has(one.allocation()) || !one.allocation().isEnded())
                .sorted(Comparator.comparing(AllocationHealth::isHealthy)
                        .thenComparingLong(one -> -one.allocation().createIndex()))
                .toList();
        worstFirst.stream().limit(MOST_LISTED).map(this::described).forEach(lines::add);
        if (worstFirst.size() > MOST_LISTED) {
            lines.add("and " + (worstFirst.size() - MOST_LISTED) + " more allocations");
        }
        return lines.stream().map("\n  - "::concat).collect(Collectors.joining());
    }

    private String described(AllocationHealth health) {
        Allocation allocation = health.allocation();
        String state = health.isHealthy() ? "running" : String.join(", ", health.shortcomings());
        return allocation.name() + " " + allocation.id() + " on " + allocation.nodeName() + ": " + state
                + version.otherVersion(allocation).map("; "::concat).orElse("");
    }
}
