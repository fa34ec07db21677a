package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.StartBlocker;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects that Nomad's scheduler is doing nothing about the allocations that a job lacks, so that a wait can give up. In doubt it reports
 * nothing.
 */
record SchedulerStall(StartBlocker blocker, String reason) {
    /** A client finds these some time after its start, and again every 15 to 30 s. */
    private static final Pattern FINGERPRINTED = Pattern.compile("missing drivers|attr\\.(consul|vault|driver)|CSI");

    static Optional<SchedulerStall> of(JobState state) {
        if (state.hasPendingEvaluation() || state.allocations().stream().anyMatch(SchedulerStall::isOnItsWay)) {
            return Optional.empty();
        }
        boolean isUnplaced = !state.unplaced().isEmpty();
        if (!(isUnplaced || isAbandoned(state)) || !areClientsSettled(state) || (isUnplaced && mayGetRoom(state))) {
            return Optional.empty();
        }
        List<String> ineligible = state.job().nomad().nodes().current().stream()
                .filter(node -> !node.isEligible())
                .map(NodeStub::name)
                .toList();
        if (isUnplaced) {
            return Optional.of(new SchedulerStall(whyUnplaced(state, !ineligible.isEmpty()), "no client can take it"));
        }
        return Optional.of(
                ineligible.isEmpty() || !state.version().model().isEverywhere()
                        ? new SchedulerStall(StartBlocker.NO_PLAN, "Nomad starts no further allocation")
                        : new SchedulerStall(
                                StartBlocker.NO_ROOM,
                                "Nomad starts and updates no allocation on the ineligible "
                                        + String.join(", ", ineligible)));
    }

    private static StartBlocker whyUnplaced(JobState state, boolean hasIneligible) {
        if (constraints(state).anyMatch(one -> one.contains("${meta."))) {
            return StartBlocker.NO_METADATA;
        }
        boolean isFull = JobVersion.lastFailures(state.evaluations()).values().stream()
                .anyMatch(failure -> failure.nodesExhausted() > 0);
        return isFull || hasIneligible ? StartBlocker.NO_ROOM : StartBlocker.NO_PLAN;
    }

    private static Stream<String> constraints(JobState state) {
        return JobVersion.lastFailures(state.evaluations()).values().stream()
                .flatMap(failure -> failure.constraintFiltered().keySet().stream());
    }

    private static boolean isAbandoned(JobState state) {
        if (state.version().model().isBatch()) {
            return state.version().isDead();
        }
        Optional<Deployment> running =
                state.deployment().filter(found -> found.status().equals("running"));
        if (running.isPresent()) {
            // Between two steps of a rollout nothing is under way either.
            return !awaitsHealth(running.get())
                    && state.newest().stream()
                            .anyMatch(last -> last.clientStatus().equals("failed"));
        }
        return state.lackOfInstances().isPresent();
    }

    private static boolean isOnItsWay(Allocation allocation) {
        return allocation.clientStatus().equals("pending")
                || (allocation.isRunning() && !allocation.desiredStatus().equals("run"));
    }

    private static boolean awaitsHealth(Deployment deployment) {
        return deployment.status().equals("running")
                && deployment.groups().values().stream()
                        .anyMatch(group -> group.placed() > group.healthy() + group.unhealthy());
    }

    /** A client that is away may come back. One that is ineligible stays so. */
    private static boolean areClientsSettled(JobState state) {
        List<NodeStub> registered = state.job().nomad().nodes().current();
        return state.job().cluster().topology().nomadClients().stream()
                .filter(client -> !state.without().contains(client.name()))
                .allMatch(client -> registered.stream()
                        .anyMatch(node -> node.name().equals(client.name()) && node.isReady() && !node.drain()));
    }

    /** Whether a client may yet offer what is missing, or an allocation of any job may end. */
    private static boolean mayGetRoom(JobState state) {
        NomadClient nomad = state.job().cluster().nomad().inNamespace("*");
        List<String> batchJobs = nomad.jobs().list().stream()
                .filter(job -> job.type().endsWith("batch"))
                .map(JobStub::id)
                .toList();
        return constraints(state).anyMatch(FINGERPRINTED.asPredicate())
                || nomad.deployments().list().stream().anyMatch(SchedulerStall::awaitsHealth)
                || nomad.allocations().list().stream()
                        .anyMatch(one -> isOnItsWay(one) || (one.isRunning() && batchJobs.contains(one.jobId())));
    }
}
