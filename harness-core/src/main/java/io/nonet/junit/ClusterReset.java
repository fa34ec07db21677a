package io.nonet.junit;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.cluster.internal.reset.ConsulReset;
import io.nonet.cluster.internal.reset.NomadReset;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Resets a cluster to its state after the launch:
 *
 * <ul>
 *   <li>all services of each node are running;
 *   <li>Nomad has no jobs, allocations, deployments, variables or dynamic host volumes in any namespace, only the default
 *       namespace, and no node pool without a client; its clients are
 *       eligible and have one registration each, and its scheduler has the settings that it began with;
 *   <li>Consul has no keys, sessions, nodes, services or checks except those of the cluster itself;
 *   <li>nothing is {@linkplain Cluster#expose(String, int) exposed};
 *   <li>with ACLs, the agents' tokens exist;
 *   <li>with Connect, the mesh has no intentions or other configuration entries;
 *   <li>with Vault, that is unsealed, and has no engines, policies or auth methods of tests;
 *   <li>the cluster is {@linkplain io.nonet.cluster.internal.running.ReadinessCheck ready}.
 * </ul>
 *
 * <p>A cluster that was launched for the tests also goes back to its {@link LaunchState}. Logs, Raft's history and the images in the clients'
 * Docker engines stay, and so do active faults.
 */
final class ClusterReset {
    /** The time that the readiness check gets even if the limit is used up. */
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(5);

    private static final Duration LATE_EVALUATIONS = Duration.ofMillis(400);
    private static final Duration POLL = Duration.ofMillis(50);
    /** A reset that takes longer logs what it is waiting for. */
    private static final Duration LOG_AFTER = Duration.ofSeconds(15);

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);
    private final RunningCluster cluster;
    private final Optional<LaunchState> launch;
    private final boolean killsTasks;
    private final long start;
    private final Set<Machine> startedEngines = ConcurrentHashMap.newKeySet();

    private volatile boolean hadLeftovers;

    /** What the last check found. */
    private volatile List<String> leftovers = List.of("no check has run yet");

    /** For a cluster whose tasks may be the user's own: they get their time to stop, in which they may save their data. */
    ClusterReset(RunningCluster cluster) {
        this(cluster, Optional.empty(), false);
    }

    /** For a cluster that has only the tasks of tests. */
    ClusterReset(RunningCluster cluster, Optional<LaunchState> launch) {
        this(cluster, launch, true);
    }

    private ClusterReset(RunningCluster cluster, Optional<LaunchState> launch, boolean killsTasks) {
        this.launch = launch;
        this.killsTasks = killsTasks;
        this.cluster = cluster;
        this.start = cluster.timeline().nanos();
    }

    /**
     * Resets the cluster. Returns at once if nothing was left behind, else as soon as all tasks have ended.
     *
     * @return what differs from the launch, and only a new cluster undoes
     * @throws StateNotRestoredException if this fails, also because a machine is down; the cluster must not be used any more
     */
    List<String> run() {
        return run(() -> {});
    }

    /** @param beforeRemoval runs once all services are started, and before anything is deleted */
    List<String> run(Runnable beforeRemoval) {
        try {
            Parallel.forEach(cluster.topology().nodes(), this::startServices);
            beforeRemoval.run();
            awaitRemoval();
            long removed = cluster.timeline().nanos();
            Supplier<?> forgotten = Parallel.begin(() -> {
                RefusedCalls.forget(cluster, cluster.machines());
                return true;
            });
            List<String> changed = launch.map(state -> state.restoreData(cluster, cluster.machines()))
                    .orElse(List.of());
            var _ = forgotten.get();
            if (!changed.isEmpty()) {
                return changed;
            }
            Duration left = LaunchState.RESET_LIMIT.minus(cluster.timeline().since(start));
            try (FastVoterPromotion quick = new FastVoterPromotion(cluster)) {
                // After the restore of Consul's store, which has the setting that this changes.
                launch.ifPresent(_ -> quick.begin());
                cluster.readiness().check().recover(left.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : left);
            }
            removeLateEvaluations(removed);
            LaunchState.deleteReadinessKey(cluster);
            changed = launch.map(state -> state.listings().restore(cluster)).orElse(List.of());
            if (!changed.isEmpty()) {
                return changed;
            }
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
        return List.of();
    }

    /** Nomad collects the evaluations of deployments for 250 ms before it saves them, so one can come after its job has gone. */
    private void removeLateEvaluations(long removed) {
        if (!(hadLeftovers && cluster.topology().hasNomad())) {
            return;
        }
        Waiting.await("Nomad's last evaluations")
                .pollInterval(POLL)
                .atMost(LaunchState.RESET_LIMIT)
                .until(() -> cluster.timeline().since(removed).compareTo(LATE_EVALUATIONS) > 0);
        if (!cluster.nomad().inNamespace("*").evaluations().list().isEmpty()) {
            awaitRemoval();
        }
    }

    /**
     * Only waits until the cluster is ready, and removes nothing. With active faults it warns instead: a class's set-up may want them.
     *
     * @throws StateNotRestoredException if it does not get ready
     */
    void recover() {
        List<String> faults = cluster.directory().activeFaults();
        if (!faults.isEmpty()) {
            cluster.timeline()
                    .record(Observation.Step.warning(
                            "This test begins with active faults: " + String.join(", ", faults)));
            return;
        }
        try {
            cluster.readiness().check().despiteDrains().recover(LaunchState.RESET_LIMIT);
        } catch (NotReadyException e) {
            throw notInTime(e.problems());
        }
        LaunchState.deleteReadinessKey(cluster);
        recordAgents();
    }

    /**
     * Starts or resumes the services of a node that are not running.
     *
     * <p>If all agents answer, they are running, and so is the service {@code link}, through which the calls go. This check is ten times
     * faster than a command on the machine. A client's Docker engine and resolver can only be checked by a command.
     */
    private void startServices(NodeSpec node) {
        List<Service> services = Service.of(cluster.topology(), node);
        boolean answering = cluster.systems().all().stream()
                .filter(system -> services.contains(system.service()))
                .allMatch(system -> system.answers(node));
        if (!answering || node.is(Role.NOMAD_CLIENT)) {
            Machine machine = cluster.machines().of(node);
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

    /** It asks the agents for their timers only if the usual ones were not enough. */
    private void awaitRemoval() {
        ConditionFactory wait =
                Waiting.await("clean state of cluster " + cluster.name()).pollInterval(POLL);
        try {
            wait.atMost(LaunchState.RESET_LIMIT).until(this::removeLeftovers);
        } catch (ConditionTimeoutException e) {
            Duration slack = cluster.systems().withSlack(Duration.ZERO);
            if (slack.isZero()) {
                throw e;
            }
            wait.atMost(slack).until(this::removeLeftovers);
        }
    }

    /** Removes everything that tests left behind. Returns whether there was nothing left. */
    private boolean removeLeftovers() {
        List<String> found = new ArrayList<>();
        try {
            // Nomad's leftovers are named first, since it registers services in Consul.
            List<AgentSystem> systems = new ArrayList<>(cluster.systems().all());
            Collections.reverse(systems);
            Map<String, Set<String>> own =
                    launch.map(state -> state.listings().registrations()).orElse(Map.of());
            List<Supplier<List<String>>> removals = new ArrayList<>();
            systems.forEach(system -> removals.add(() -> system.agent() == Agent.CONSUL
                    ? new ConsulReset(cluster, cluster.exposures(), own).run()
                    : NomadReset.run(cluster, cluster.directory(), cluster.systems())));
            if (killsTasks) {
                removals.add(() -> TaskKill.run(cluster, cluster.machines()));
            }
            Parallel.map(removals, Supplier::get).forEach(found::addAll);
            found.addAll(startingEngines());
            if (found.isEmpty() && cluster.topology().vault()) {
                cluster.clusterVault().reset();
            }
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
        hadLeftovers = hadLeftovers || !found.isEmpty();
        return found.isEmpty();
    }

    /** Records that all nodes and agents are up: the run of a test that did not launch the cluster has no other record of this. */
    private void recordAgents() {
        for (NodeSpec node : cluster.topology().nodes()) {
            recordUp(node, Optional.empty());
            Stream.of(Agent.values()).filter(node::runs).forEach(agent -> recordUp(node, Optional.of(agent.label())));
        }
    }

    private void recordUp(NodeSpec node, Optional<String> service) {
        cluster.timeline().record(new Observation.NodeState(node.name(), service, Observation.State.UP));
    }

    private StateNotRestoredException notInTime(List<String> problems) {
        return new StateNotRestoredException(
                cluster.name(),
                "could not be restored within "
                        + cluster.systems().withSlack(LaunchState.RESET_LIMIT).toSeconds() + " s:\n  - "
                        + String.join("\n  - ", problems));
    }
}
