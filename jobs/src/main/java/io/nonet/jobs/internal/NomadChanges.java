package io.nonet.jobs.internal;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.NodeRegistered;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records each change of Nomad's allocations, clients and deployments, for the timeline of a report. Not thread-safe. */
public final class NomadChanges {
    private static final Duration PAUSE = Duration.ofMillis(750);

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

    /** Records those that are new or have changed. */
    public void record(List<Allocation> allocations, List<NodeStub> nodes, List<Deployment> deployments) {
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

    private void recordIfNew(String id, Observation now) {
        if (!now.equals(lastRecorded.put(id, now))) {
            cluster.timeline().record(now);
        }
    }
}
