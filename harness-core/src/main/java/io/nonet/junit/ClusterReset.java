package io.nonet.junit;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.client.consul.AgentServices;
import io.nonet.client.consul.CatalogNode;
import io.nonet.client.consul.CatalogService;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.HostVolumes.Volume;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.Namespaces;
import io.nonet.client.nomad.NodePools;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.SchedulerConfiguration;
import io.nonet.client.nomad.VariableStub;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation;
import io.nonet.observe.Verdict;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.VersionFact;
import io.nonet.topology.VersionFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Resets a cluster to its state after the launch:
 *
 * <ul>
 *   <li>all services of each node are running;
 *   <li>Nomad has no jobs, allocations, deployments, variables or dynamic host volumes in any namespace, only the default
 *       namespace, and no node pool without a client; its clients are
 *       eligible and have one registration each, and its scheduler has the default settings;
 *   <li>Consul has no keys, sessions, nodes, services or checks except those of the cluster itself;
 *   <li>the cluster is {@linkplain io.nonet.cluster.Readiness ready}.
 * </ul>
 *
 * <p>Logs, Raft's history, Consul's configuration entries and prepared queries, and images in the clients' Docker engines stay, and
 * so do active faults.
 */
final class ClusterReset {
    /** The slowest case: autopilot gives a removed server its vote back after it was healthy for 10 s, and may notice that 12 s late. */
    static final Duration LIMIT = Duration.ofMinutes(1);
    /** The time that the readiness check gets even if the limit is used up. */
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(50);
    /** A reset that takes longer logs what it is waiting for. */
    private static final Duration LOG_AFTER = Duration.ofSeconds(1);

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);
    /** The number of parallel deletions: a test may leave thousands of jobs, and servers write simultaneous calls to disk together. */
    private static final int PARALLEL = 16;

    private final Cluster cluster;
    private final long start;
    private final Set<Machine> startedEngines = ConcurrentHashMap.newKeySet();
    /** What the last check found. */
    private volatile List<String> leftovers = List.of("no check has run yet");

    ClusterReset(Cluster cluster) {
        this.cluster = cluster;
        this.start = cluster.timeline().nanos();
    }

    /**
     * Resets the cluster. Returns at once if nothing was left behind, else as soon as all tasks have ended.
     *
     * @throws StateNotRestoredException if this fails, also because a machine is down; the cluster must not be used any more
     */
    void run() {
        try {
            Parallel.forEach(cluster.topology().nodes(), this::startServices);
            Awaitility.await("clean state of cluster " + cluster.name())
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .atMost(LIMIT)
                    .until(this::removeLeftovers);
            Duration left = LIMIT.minus(cluster.timeline().since(start));
            cluster.readiness().recover(left.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : left);
            // The readiness check itself writes a key.
            cluster.consul().kv().deleteRecursively("");
        } catch (ConditionTimeoutException e) {
            throw notInTime(leftovers);
        } catch (NotReadyException e) {
            throw notInTime(e.problems());
        } catch (MachineException | ClientException e) {
            throw new StateNotRestoredException(cluster.name(), "could not be restored: " + e.getMessage(), e);
        }
        cluster.timeline()
                .record(new Observation.Phase(
                        "cluster reset", cluster.timeline().since(start)));
        recordAgents();
    }

    /**
     * Starts or resumes the services of a node that are not running.
     *
     * <p>If all agents answer, they are running, and so is the service {@code link}, through which the calls go. This check is ten times
     * faster than a command on the machine. A Docker engine can only be checked by a command.
     */
    private void startServices(NodeSpec node) {
        List<Service> services = Service.of(cluster.topology(), node);
        boolean answering = cluster.systems().stream()
                .filter(system -> services.contains(system.service()))
                .allMatch(system -> system.answers(node));
        if (!answering || services.contains(Service.DOCKERD)) {
            Machine machine = cluster.machine(node);
            if (machine.services().revive(services).containsKey(Service.DOCKERD)) {
                startedEngines.add(machine);
            }
        }
    }

    /** The restarted Docker engines that do not answer yet. Nomad checks its engine only every 30 s, so it may not have noticed. */
    private List<String> startingEngines() {
        return startedEngines.stream()
                .filter(machine -> !machine.exec(COMMAND_LIMIT, List.of("docker", "version"))
                        .succeeded())
                .map(machine -> machine.node().name() + ": its Docker engine does not answer yet")
                .toList();
    }

    /** Removes everything that tests left behind. Returns whether there was nothing left. */
    private boolean removeLeftovers() {
        List<String> found = new ArrayList<>();
        try {
            found.addAll(cleanNomad());
            found.addAll(cleanConsul());
            Parallel.map(cluster.topology().nodes(), this::removeChecks).forEach(found::addAll);
            found.addAll(startingEngines());
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            found.add(String.valueOf(e.getMessage()));
        }
        if (!found.isEmpty()
                && !found.equals(leftovers)
                && cluster.timeline().since(start).compareTo(LOG_AFTER) > 0) {
            String others = found.size() == 1 ? "" : " and " + (found.size() - 1) + " more";
            cluster.timeline().record(new Observation.LogLine("nonet", "reset", "left: " + found.get(0) + others));
        }
        leftovers = found;
        return found.isEmpty();
    }

    private List<String> cleanNomad() {
        NomadClient nomad = cluster.nomad();
        List<String> found = new ArrayList<>();
        // First, because changed settings may prevent Nomad from doing the rest.
        if (!nomad.operator().schedulerConfiguration().equals(SchedulerConfiguration.DEFAULT)) {
            found.add("changed settings of Nomad's scheduler");
            nomad.operator().setSchedulerConfiguration(SchedulerConfiguration.DEFAULT);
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
        Parallel.forEach(PARALLEL, variables, variable -> nomad.inNamespace(variable.namespace())
                .variables()
                .delete(variable.path()));
        if (!found.isEmpty()) {
            nomad.collectGarbage();
            return found;
        }
        return removeUnused(cluster.topology(), nomad);
    }

    /** Removes what Nomad deletes only once no job uses it. Returns what there was. */
    static List<String> removeUnused(Topology topology, NomadClient nomad) {
        List<String> found = new ArrayList<>();
        if (allServers(topology, VersionFacts.DYNAMIC_HOST_VOLUMES)) {
            for (Volume volume : nomad.inNamespace("*").hostVolumes().list()) {
                found.add("Nomad's host volume " + volume.name());
                nomad.inNamespace(volume.namespace()).hostVolumes().delete(volume.id());
            }
        }
        if (allServers(topology, VersionFacts.NODE_POOLS)) {
            nomad.nodePools().list().stream()
                    .filter(pool -> !NodePools.BUILT_IN.contains(pool)
                            && nomad.nodePools().nodes(pool).isEmpty())
                    .forEach(pool -> {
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

    private static boolean allServers(Topology topology, VersionFact fact) {
        return topology.nomadServers().stream().allMatch(server -> fact.holdsOn(topology, server));
    }

    private List<String> cleanConsul() {
        ConsulClient consul = cluster.consul();
        // Before the sessions: if a session ends while it holds a key, nobody can lock that key for 15 s.
        consul.kv().deleteRecursively("");
        List<String> found = new ArrayList<>();
        consul.sessions().list().forEach(session -> {
            found.add("Consul's session " + session.id() + " (" + session.name() + ")");
            consul.sessions().destroy(session.id());
        });
        consul.catalog().nodes().stream()
                .map(CatalogNode::name)
                .filter(node -> cluster.topology().nodes().stream()
                        .noneMatch(own -> own.name().equals(node)))
                .forEach(node -> {
                    found.add("Consul's node " + node);
                    consul.catalog().deregister(node);
                });
        List<CatalogService> services = consul.catalog().services().keySet().stream()
                .filter(name -> !AgentSystem.OWN_SERVICES.contains(name))
                .flatMap(name -> consul.catalog().service(name).stream())
                .toList();
        services.forEach(service -> {
            found.add("Consul's service " + service.serviceId() + " on " + service.node());
            deregister(service);
        });
        return found;
    }

    private void deregister(CatalogService service) {
        AgentServices agent =
                cluster.consul(cluster.topology().node(service.node())).services();
        try {
            agent.deregister(service.serviceId());
        } catch (ApiException e) {
            // Nomad deregisters the services of its tasks, and may have been faster.
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    /** Removes a node's own checks, and ends maintenance modes. Other checks of services disappear with their services. */
    private List<String> removeChecks(NodeSpec node) {
        AgentServices agent = cluster.consul(node).services();
        List<String> found = new ArrayList<>();
        for (HealthCheck check : agent.checks().values()) {
            if (check.serviceId().isEmpty() || check.checkId().startsWith("_service_maintenance")) {
                found.add("Consul's check " + check.checkId() + " on " + node.name());
                agent.deregisterCheck(check.checkId());
            }
        }
        return found;
    }

    /** Records that all nodes and agents are up: the run of a test that did not launch the cluster has no other record of this. */
    private void recordAgents() {
        for (NodeSpec node : cluster.topology().nodes()) {
            recordUp(node, Optional.empty());
            recordUp(node, Optional.of(Service.CONSUL.label()));
            if (node.role().runsNomad()) {
                recordUp(node, Optional.of(Service.NOMAD.label()));
            }
        }
    }

    private void recordUp(NodeSpec node, Optional<String> service) {
        cluster.timeline().record(new Observation.NodeState(node.name(), service, Observation.State.UP));
    }

    private StateNotRestoredException notInTime(List<String> problems) {
        return new StateNotRestoredException(
                cluster.name(),
                "could not be restored within " + LIMIT.toSeconds() + " s:\n  - " + String.join("\n  - ", problems));
    }

    /** The cluster could not be reset, which says nothing about the test. The message says why, and what to do. */
    static final class StateNotRestoredException extends RuntimeException implements Judged {
        private static final long serialVersionUID = 1L;

        StateNotRestoredException(String cluster, String problem) {
            this(cluster, problem, null);
        }

        StateNotRestoredException(String cluster, String problem, @Nullable Throwable cause) {
            super(
                    "The state of cluster " + cluster + " " + problem
                            + "\n  What to do: If you launched the cluster yourself, run nonet heal --name " + cluster
                            + ", or replace it with nonet down and nonet up. Then try again.",
                    cause);
        }

        @Override
        public Verdict verdict() {
            return Verdict.INCONCLUSIVE;
        }
    }
}
