package io.nonet.jobs.internal.running;

import io.nonet.client.ApiUnreachableException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds what Nomad has begun and not finished: an update, a scaling, a stop or a drain. Traffic that has not failed so far says nothing about
 * the rest of such a change. It looks at the traffic's own job, and at the other lasting jobs that have changed since the traffic began.
 *
 * <p>A change that cannot go on counts as finished, such as one whose tasks crash, that lacks room, or whose canaries wait for their promotion.
 */
final class ChangesUnderWay {
    /** A frozen server never answers. */
    static final Duration CALL_LIMIT = Duration.ofSeconds(3);

    /** Nomad's default {@code healthy_deadline}. */
    private static final Duration TO_PASS_ITS_CHECKS = Duration.ofMinutes(5);

    private static final Set<String> ORDERS =
            Set.of("job-register", "job-scaling", "job-deregister", "alloc-stop", "node-drain", "rolling-update");

    private final SubmittedJob job;
    private final String service;
    private final Predicate<Allocation> wasListed;
    private final Instant start;

    /** @param wasListed whether Consul has listed an allocation's instance of the service as passing, since the traffic began */
    ChangesUnderWay(SubmittedJob job, String service, Predicate<Allocation> wasListed) {
        this.job = job;
        this.service = service;
        this.wasListed = wasListed;
        this.start = job.cluster().timeline().instant();
    }

    Duration limit() {
        return new JobWaits(job).deploymentLimit();
    }

    /** The first change that is under way, in words. There is none while all of Nomad's servers are down, or a fault silences them. */
    Optional<String> underWay() {
        boolean hasFaults = !job.cluster().directory().activeFaults().isEmpty();
        NomadClient nomad = job.cluster().nomad().inNamespace("*").withCallTimeout(CALL_LIMIT);
        try {
            return look(hasFaults || nomad.stale().status().leader().isEmpty() ? nomad.stale() : nomad);
        } catch (ApiUnreachableException e) {
            if (hasFaults || !TimeoutRetry.isTimeout(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<String> look(NomadClient nomad) {
        // In this order: what an evaluation has finished shows in the later answers.
        List<Evaluation> evaluations = nomad.evaluations().list();
        List<Deployment> deployments = nomad.deployments().list();
        List<NodeStub> nodes = nomad.nodes().list();
        List<Allocation> allocations = nomad.allocations().list();
        return Stream.concat(
                        Stream.of(job.id()),
                        evaluations.stream().filter(this::changesAnother).map(Evaluation::jobId))
                .distinct()
                .flatMap(id -> inJob(
                        evaluations.stream()
                                .filter(one -> one.jobId().equals(id))
                                .toList(),
                        deployments.stream()
                                .filter(one -> one.jobId().equals(id))
                                .toList(),
                        allocations.stream()
                                .filter(one -> one.jobId().equals(id))
                                .toList(),
                        nodes)
                        .map(change -> "job " + id + " " + change)
                        .stream())
                .findFirst();
    }

    private boolean changesAnother(Evaluation evaluation) {
        Instant time = evaluation.createTime();
        return time != null
                && time.isAfter(start)
                && ORDERS.contains(evaluation.triggeredBy())
                && !evaluation.type().endsWith("batch");
    }

    private Optional<String> inJob(
            List<Evaluation> evaluations,
            List<Deployment> deployments,
            List<Allocation> allocations,
            List<NodeStub> nodes) {
        if (evaluations.stream()
                .anyMatch(one -> one.status().equals("pending") && ORDERS.contains(one.triggeredBy()))) {
            return Optional.of("waits for Nomad's scheduler");
        }
        boolean lacksRoom = !JobVersion.unplaced(evaluations).isEmpty();
        ClientView faults = ClientView.ofFaults(job.cluster(), job.cluster().machines(), job.model());
        return allocations.stream()
                .filter(one -> !one.isEnded() && !one.clientStatus().equals("unknown") && faults.canReport(one))
                .flatMap(one -> move(
                        one,
                        !lacksRoom
                                && nodes.stream()
                                        .anyMatch(node ->
                                                node.drain() && node.id().equals(one.nodeId())))
                        .map(move -> "has " + one.name() + " on " + one.nodeName() + ", which " + move)
                        .stream())
                .findFirst()
                .or(() -> deployments.stream()
                        .filter(one -> !lacksRoom && goesOn(one, allocations))
                        .map(one -> "is deploying version " + one.jobVersion())
                        .findFirst());
    }

    private Optional<String> move(Allocation allocation, boolean isDrained) {
        if (!allocation.desiredStatus().equals("run")) {
            return Optional.of("is stopping");
        }
        if (isDrained) {
            return Optional.of("is being drained");
        }
        if (isBroken(allocation)) {
            return Optional.empty();
        }
        return !allocation.isRunning() || awaitsItsFirstRequest(allocation)
                ? Optional.of("is starting")
                : Optional.empty();
    }

    /** No deployment tells that for a system job, or after a drain. */
    private boolean awaitsItsFirstRequest(Allocation allocation) {
        Instant placed = allocation.createTime();
        Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
        return allocation.jobId().equals(job.id())
                && (verdict == null || verdict.healthy() == null)
                && placed != null
                && job.cluster().timeline().instant().isBefore(placed.plus(TO_PASS_ITS_CHECKS))
                && job.model().servicesInConsul().stream()
                        .anyMatch(block ->
                                block.mayBeNamed(service) && block.group().equals(allocation.taskGroup()))
                && !wasListed.test(allocation);
    }

    private boolean goesOn(Deployment deployment, List<Allocation> allocations) {
        boolean mayHang = job.model().isSystem()
                && VersionFacts.SYSTEM_DEPLOYMENTS_HANG.holdsIn(job.cluster().topology());
        return deployment.status().matches("running|pending|initializing")
                && !mayHang
                && !JobVersion.awaitsPromotion(deployment)
                && allocations.stream()
                        .noneMatch(
                                one -> Long.valueOf(deployment.jobVersion()).equals(one.jobVersion()) && isBroken(one));
    }

    private static boolean isBroken(Allocation allocation) {
        Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
        return (verdict != null && Boolean.FALSE.equals(verdict.healthy()))
                || allocation.taskStates().values().stream()
                        .anyMatch(task -> task.failed() || (!task.state().equals("running") && hasCrashed(task)));
    }

    /** The end of a task that was told to restart, as by a template, is no crash. */
    private static boolean hasCrashed(TaskState task) {
        return EventType.restartDelay(task).filter(Duration::isPositive).isPresent();
    }
}
