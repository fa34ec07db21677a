package io.nonet.cluster;

import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Waits until a new cluster is ready: until all its agents answer, see each other, and pass the checks of {@link Readiness}. The machines
 * start the agents themselves, a Nomad client as soon as its servers listen.
 */
final class Boot {
    /** The pause between two checks, for each agent that is still silent: asking more often would slow down their start. */
    private static final Duration PAUSE_PER_AGENT = Duration.ofMillis(10);

    private static final Duration CRASH_CHECK_INTERVAL = Duration.ofSeconds(1);
    /** An agent may crash once for another reason than its configuration, such as links that were late. */
    private static final int CRASHES = 3;

    private final Cluster cluster;
    /** The agents that have answered, such as {@code consul-0/consul}, and the nodes with such an agent, such as {@code consul-0}. */
    final Set<String> answering = ConcurrentHashMap.newKeySet();

    private final Map<String, Integer> crashes = new HashMap<>();

    private long lastCrashCheck;

    Boot(Cluster cluster) {
        this.cluster = cluster;
        this.lastCrashCheck = cluster.timeline().nanos();
    }

    /**
     * Returns once the cluster is ready.
     *
     * @param extendable whether a slow host gets more time; not if the user chose the limit
     * @throws NotReadyException if it is not ready in time
     * @throws MachineException if an agent does not start with the user's own configuration
     */
    void awaitReady(Duration limit, boolean extendable) {
        long start = System.nanoTime();
        try {
            awaitPhases(start, limit);
        } catch (NotReadyException e) {
            Duration extended = extendable ? onThisHost(limit) : limit;
            if (extended.equals(limit)) {
                throw e;
            }
            awaitPhases(start, extended);
        }
    }

    private void awaitPhases(long start, Duration limit) {
        long deadline = start + limit.toNanos();
        try {
            phase("agents", deadline, this::awaitAgents);
            phase("gossip", deadline, cluster.readiness()::awaitGossip);
            phase("ready", deadline, cluster.readiness()::await);
        } catch (NotReadyException e) {
            // Names the whole limit: each phase knows only the time that was left for it.
            throw new NotReadyException(cluster.name(), limit, e.problems());
        }
    }

    /** @param await gets the time that is left */
    private void phase(String name, long deadline, Consumer<Duration> await) {
        long start = cluster.timeline().nanos();
        await.accept(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
        cluster.timeline().record(new Observation.Phase(name, cluster.timeline().since(start)));
    }

    /** The limit for this host, whose speed a short command measures. */
    private Duration onThisHost(Duration limit) {
        try {
            Machine machine = cluster.machines().get(0);
            machine.exec(Duration.ofSeconds(10), List.of("true"));
            return machine.hostSpeed().stretch(limit);
        } catch (MachineException e) {
            return limit;
        }
    }

    private void awaitAgents(Duration within) {
        List<NodeSpec> nodes = cluster.topology().nodes();
        try {
            Awaitility.await("all agents answer")
                    .pollDelay(Duration.ZERO)
                    .pollInterval((count, last) -> PAUSE_PER_AGENT.multipliedBy(silentAgents()))
                    .atMost(within)
                    .until(() -> {
                        if (Parallel.map(nodes, this::answers).contains(false)) {
                            requireNoCrashLoop();
                            return false;
                        }
                        return true;
                    });
        } catch (ConditionTimeoutException e) {
            List<String> silent = new ArrayList<>(nodes.stream()
                    .filter(node -> !answers(node))
                    .map(node -> node.name() + ": an agent does not answer; the machine is "
                            + (cluster.machine(node).isUp() ? "up" : "down"))
                    .toList());
            if (answering.isEmpty()) {
                silent.add(
                        "no agent was ever reached, for example "
                                + cluster.machine(nodes.get(0)).consul()
                                + "; if the container engine runs on another host, run Nonet on that host: the ports are published there");
            }
            throw new NotReadyException(cluster.name(), within, silent);
        }
    }

    private long silentAgents() {
        return cluster.systems().stream()
                .flatMap(system -> system.agents().stream().map(node -> name(node, system.agent())))
                .filter(agent -> !answering.contains(agent))
                .count();
    }

    private static String name(NodeSpec node, Agent agent) {
        return node.name() + "/" + agent.label();
    }

    private boolean answers(NodeSpec node) {
        boolean all = true;
        for (AgentSystem system : cluster.systems()) {
            // Asks every agent, even after one that does not answer, so that the start of each is recorded at once.
            all &= !system.agent().runsOn(node.role()) || answers(node, system);
        }
        return all;
    }

    /** Whether an agent has answered since the start. Asks it only until it has. */
    private boolean answers(NodeSpec node, AgentSystem system) {
        String agent = name(node, system.agent());
        if (answering.contains(agent)) {
            return true;
        }
        if (!Listening.at(system.url(node)) || !system.answersAtKnownAddress(node)) {
            return false;
        }
        // The first agent that answers shows that its machine is up.
        recordUp(node.name(), node, Optional.empty());
        recordUp(agent, node, Optional.of(system.service().label()));
        return true;
    }

    private void recordUp(String answered, NodeSpec node, Optional<String> service) {
        if (answering.add(answered)) {
            cluster.timeline().record(new Observation.NodeState(node.name(), service, Observation.State.UP));
        }
    }

    /**
     * Finds agents that cannot start with the user's configuration files, so that the launch fails early. Such an agent ends at once, and
     * its supervisor starts it again every second. Checks at most once a second.
     *
     * @throws MachineException if an agent that never answered was found crashed for the third time; has the end of its log
     */
    void requireNoCrashLoop() {
        Topology topology = cluster.topology();
        if (cluster.timeline().since(lastCrashCheck).compareTo(CRASH_CHECK_INTERVAL) < 0) {
            return;
        }
        lastCrashCheck = cluster.timeline().nanos();
        for (NodeSpec node : topology.nodes()) {
            for (Agent agent : Agent.values()) {
                List<ConfigurationFile> userFiles = topology.configuration(agent, node.role());
                String name = name(node, agent);
                if (!userFiles.isEmpty()
                        && !answering.contains(name)
                        && isDown(node, Service.of(agent))
                        && crashes.merge(name, 1, Integer::sum) >= CRASHES) {
                    throw crashLoop(node, Service.of(agent), userFiles);
                }
            }
        }
    }

    private boolean isDown(NodeSpec node, Service service) {
        try {
            return cluster.machine(node).services().status(service).startsWith("down:");
        } catch (MachineException e) {
            return false; // the machine itself is down, which the launch reports
        }
    }

    private MachineException crashLoop(NodeSpec node, Service service, List<ConfigurationFile> userFiles) {
        String files = userFiles.stream().map(ConfigurationFile::name).collect(Collectors.joining(", "));
        // Without duplicates: the agent logs the same at each start.
        String log = cluster.machine(node)
                .log(service, 10)
                .lines()
                .filter(line -> !line.isBlank())
                .distinct()
                .collect(Collectors.joining("\n    ", "    ", ""));
        return new MachineException(
                node.name(),
                "the " + service.label() + " agent does not start with " + files + ". Its log ends with:\n" + log
                        + "\n  What to do: correct the configuration and launch again.");
    }
}
