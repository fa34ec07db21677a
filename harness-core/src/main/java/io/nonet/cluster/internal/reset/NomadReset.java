package io.nonet.cluster.internal.reset;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.HostVolumes.Volume;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.Namespaces;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.VariableStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Removes what tests have left in Nomad. */
public final class NomadReset {
    /** The number of parallel deletions: a test may leave thousands of jobs, and servers write simultaneous calls to disk together. */
    private static final int PARALLEL = 16;

    private NomadReset() {}

    /** Begins the removal, and returns what there was. */
    public static List<String> run(Cluster cluster, ClusterDirectory directory, AgentSystems systems) {
        NomadClient nomad = cluster.nomad();
        List<String> found = new ArrayList<>();
        directory.forgetDrained();
        SchedulerReset scheduler =
                new SchedulerReset(nomad, systems.nomad().timers().initialScheduler());
        // First, because changed settings may prevent Nomad from doing the rest.
        if (scheduler.isNeeded()) {
            found.add("changed settings of Nomad's scheduler");
            scheduler.run();
        }
        NomadClient allNamespaces = nomad.inNamespace("*");
        List<JobStub> jobs = allNamespaces.jobs().list();
        jobs.forEach(job -> found.add("Nomad's job " + job.id() + ", " + job.status()));
        Parallel.forEach(
                PARALLEL, jobs, job -> nomad.inNamespace(job.namespace()).jobs().remove(job.id()));
        List<NodeStub> registrations = nomad.nodes().list();
        List<NodeStub> current = nomad.nodes().current();
        for (NodeStub node : registrations) {
            if (current.stream().noneMatch(other -> other.id().equals(node.id()))) {
                // Until it misses its heartbeat, Nomad places allocations on it that never start.
                found.add("Nomad's old registration of " + node.name() + ", " + node.status());
                nomad.nodes().purge(node.id());
            } else if (node.drain()) {
                nomad.nodes().stopDrain(node.id(), true);
            } else if (!node.isEligible()) {
                nomad.nodes().setEligible(node.id(), true);
            }
        }
        List<Allocation> allocations = allNamespaces.allocations().list();
        new Workarounds(cluster.topology(), nomad).stopSkippedGroups(allocations);
        for (Allocation allocation : allocations) {
            found.add("allocation " + allocation.name() + " on " + allocation.nodeName() + ", "
                    + allocation.clientStatus());
        }
        for (Deployment deployment : allNamespaces.deployments().list()) {
            found.add("deployment of job " + deployment.jobId() + ", " + deployment.status());
        }
        List<VariableStub> variables = allNamespaces.variables().list();
        variables.forEach(variable -> found.add("Nomad's variable " + variable.path()));
        Parallel.forEach(
                PARALLEL,
                variables,
                variable -> nomad.inNamespace(variable.namespace()).variables().delete(variable.path()));
        if (!found.isEmpty()) {
            nomad.collectGarbage();
            return found;
        }
        List<String> evaluations = removeEvaluations(nomad, scheduler);
        return evaluations.isEmpty() ? removeUnused(cluster.topology(), nomad) : evaluations;
    }

    /**
     * One that waits for its time, as for a delayed reschedule, outlives its job, and would count for the next job of that name. Nomad deletes
     * it only while scheduling is paused. The next round ends the pause.
     */
    private static List<String> removeEvaluations(NomadClient nomad, SchedulerReset scheduler) {
        List<Evaluation> all = nomad.inNamespace("*").evaluations().list();
        if (all.stream().anyMatch(one -> one.status().matches("pending|blocked"))) {
            scheduler.pause();
            nomad.api()
                    .delete("/v1/evaluations")
                    .json(Map.of("EvalIDs", all.stream().map(Evaluation::id).toList()))
                    .send();
        } else if (!all.isEmpty()) {
            nomad.collectGarbage();
        }
        return all.stream()
                .map(one -> "an evaluation of job " + one.jobId() + ", " + one.status())
                .distinct()
                .toList();
    }

    /** Removes what Nomad deletes only once no job uses it. Returns what there was. */
    static List<String> removeUnused(Topology topology, NomadClient nomad) {
        List<String> found = new ArrayList<>();
        if (VersionFacts.DYNAMIC_HOST_VOLUMES.holdsOnAllServers(topology)) {
            for (Volume volume : nomad.inNamespace("*").hostVolumes().list()) {
                found.add("Nomad's host volume " + volume.name());
                nomad.inNamespace(volume.namespace()).hostVolumes().delete(volume.id());
            }
        }
        if (VersionFacts.NODE_POOLS.holdsOnAllServers(topology)) {
            nomad.nodePools().unused().forEach(pool -> {
                found.add("Nomad's node pool " + pool);
                nomad.nodePools().delete(pool);
            });
        }
        // Last: a namespace would leave its volumes behind.
        nomad.namespaces().list().stream()
                .filter(namespace -> !namespace.equals(Namespaces.DEFAULT))
                .forEach(namespace -> {
                    found.add("Nomad's namespace " + namespace);
                    nomad.namespaces().delete(namespace);
                });
        return found;
    }
}
