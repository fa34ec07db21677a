package io.nonet.scenarios.workload;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells when a job lacks allocations that Nomad will never start. In doubt it does not, and the wait takes its time. Not thread-safe. */
final class Standstill {
    /** Nomad's watchers of deployments and drains act in batches, about once a second. */
    private static final Duration TO_BE_SURE = Duration.ofSeconds(4);

    /** A client tells the servers of new metadata within 10 s. */
    private static final Duration TO_LEARN_METADATA = Duration.ofSeconds(15);

    /** A client finds these some time after its start, and again every 15 to 30 s. */
    private static final Pattern FINGERPRINTED = Pattern.compile("missing drivers|attr\\.(consul|vault|driver)|CSI");

    private OptionalLong since = OptionalLong.empty();

    /** Takes the next look. Returns the reason once nothing has been under way for some seconds. */
    Optional<String> look(JobState state) {
        Optional<String> reason = reason(state);
        Timeline timeline = state.job().cluster().timeline();
        since = reason.isEmpty() ? OptionalLong.empty() : OptionalLong.of(since.orElse(timeline.nanos()));
        Duration needed = constraints(state).anyMatch(one -> one.contains("${meta.")) ? TO_LEARN_METADATA : TO_BE_SURE;
        return reason.filter(any -> timeline.since(since.getAsLong()).compareTo(needed) >= 0);
    }

    private static Optional<String> reason(JobState state) {
        if (state.hasPendingEvaluation() || state.allocations().stream().anyMatch(Standstill::isOnItsWay)) {
            return Optional.empty();
        }
        if (!state.unplaced().isEmpty()) {
            return areClientsSettled(state) && !mayGetRoom(state)
                    ? Optional.of("no client can take it")
                    : Optional.empty();
        }
        if (!isAbandoned(state) || !areClientsSettled(state)) {
            return Optional.empty();
        }
        List<String> ineligible = state.job().nomad().nodes().current().stream()
                .filter(node -> !node.isEligible() && state.version().model().isEverywhere())
                .map(NodeStub::name)
                .toList();
        return Optional.of(
                ineligible.isEmpty()
                        ? "Nomad starts no further allocation"
                        : "Nomad starts and updates no allocation on the ineligible " + String.join(", ", ineligible));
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
                || nomad.deployments().list().stream().anyMatch(Standstill::awaitsHealth)
                || nomad.allocations().list().stream()
                        .anyMatch(one -> isOnItsWay(one) || (one.isRunning() && batchJobs.contains(one.jobId())));
    }
}
