package io.nonet.jobs.internal;

import static io.nonet.observe.Observation.AllocationChanged.REMOVED;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.NodeRegistered;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Records each change of Nomad's allocations, clients and deployments, for the timeline of a report. Not thread-safe. */
public final class NomadChanges {
    private static final Duration PAUSE = Duration.ofMillis(750);

    private static final Set<String> ENDED = Set.of("complete", "lost", "failed", "successful", "cancelled");

    private final Cluster cluster;

    /** By the id of the allocation, node or deployment. */
    private final Map<String, Observation> lastRecorded = new HashMap<>();

    public NomadChanges(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Asks Nomad until the result is closed. */
    public RepeatedWork watch() {
        return RepeatedWork.start(PAUSE, List.of(() -> {
            try {
                NomadClient nomad = cluster.nomad().inNamespace("*");
                record(
                        nomad.allocations().list(),
                        nomad.nodes().list(),
                        nomad.deployments().list());
            } catch (ClientException e) {
                // Else an agent is down, or there is no leader.
                e.throwIfIncompleteAnswer();
            }
        }));
    }

    /** Records those that are new or have changed, and the end of those that the lists no longer have. */
    public void record(List<Allocation> allocations, List<NodeStub> nodes, List<Deployment> deployments) {
        Set<String> unlisted = new HashSet<>(lastRecorded.keySet());
        allocations.forEach(allocation -> unlisted.remove(allocation.id()));
        deployments.forEach(deployment -> unlisted.remove(deployment.id()));
        unlisted.forEach(this::recordRemoval);
        nodes.forEach(node -> recordIfNew(
                node.id(), new NodeRegistered(node.name(), node.status(), node.isEligible(), node.drain())));
        deployments.forEach(deployment -> recordIfNew(
                deployment.id(),
                new DeploymentChanged(
                        deployment.id(),
                        deployment.jobId(),
                        deployment.jobVersion(),
                        deployment.status(),
                        deployment.statusDescription())));
        allocations.forEach(allocation -> recordIfNew(
                allocation.id(),
                new AllocationChanged(
                        allocation.id(),
                        allocation.jobId(),
                        allocation.taskGroup(),
                        allocation.nodeName(),
                        allocation.desiredStatus(),
                        allocation.clientStatus(),
                        // Nomad leaves it empty in lists.
                        Optional.of(allocation.previousAllocation()).filter(id -> !id.isEmpty()))));
    }

    /** A job that is purged takes its allocations and deployments with it, which may be before their end was seen. */
    private void recordRemoval(String id) {
        Observation last = lastRecorded.get(id);
        if (last instanceof AllocationChanged seen && !ENDED.contains(seen.clientStatus())) {
            recordIfNew(
                    id,
                    new AllocationChanged(id, seen.job(), seen.group(), seen.node(), "stop", REMOVED, seen.previous()));
        } else if (last instanceof DeploymentChanged seen && !ENDED.contains(seen.status())) {
            recordIfNew(id, new DeploymentChanged(id, seen.job(), seen.jobVersion(), REMOVED, ""));
        }
    }

    private void recordIfNew(String id, Observation now) {
        if (!now.equals(lastRecorded.put(id, now))) {
            cluster.timeline().record(now);
        }
    }
}
