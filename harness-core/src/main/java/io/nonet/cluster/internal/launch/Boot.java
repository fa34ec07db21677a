package io.nonet.cluster.internal.launch;

import io.nonet.client.ClientException;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Listening;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.ClusterVault;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.VaultAccess;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Waits until a new cluster is ready: until all its agents answer, see each other, and pass the checks of {@code Readiness}. The machines
 * start the agents themselves, a Nomad client as soon as its servers listen.
 *
 * <p>With ACLs, all secrets are already in the configurations. This creates their tokens once there is a leader.
 */
public final class Boot {
    /** The pause between two checks, for each agent that is still silent: asking more often would slow down their start. */
    private static final Duration PAUSE_PER_AGENT = Duration.ofMillis(10);

    private static final Duration CRASH_CHECK_INTERVAL = Duration.ofSeconds(1);
    /** An agent may crash once for another reason than its configuration, such as links that were late. */
    private static final int CRASHES = 3;

    private final RunningCluster cluster;
    /** The agents that have answered, such as {@code consul-0/consul}, and the nodes with such an agent, such as {@code consul-0}. */
    final Set<String> answering = ConcurrentHashMap.newKeySet();

    private final Map<String, Integer> crashes = new HashMap<>();

    /** The process of each agent at the last check for crashes. */
    private final Map<String, String> processes = new HashMap<>();

    /** Why the tokens of Consul or Nomad do not exist yet. */
    private final Map<Agent, String> tokenProblems = new ConcurrentHashMap<>();

    private long lastCrashCheck;

    Boot(RunningCluster cluster) {
        this.cluster = cluster;
        this.lastCrashCheck = cluster.timeline().nanos();
        if (cluster.topology().acl()) {
            cluster.topology()
                    .agents()
                    .forEach(agent -> tokenProblems.put(agent, agent.title() + " has no ACL tokens yet"));
        }
    }

    /**
     * Returns once the cluster is ready.
     *
     * @param extendable whether a slow host and slow timers get more time; not if the user chose the limit
     * @throws NotReadyException if it is not ready in time
     * @throws MachineException if an agent does not start with the user's own configuration
     */
    void awaitReady(Duration limit, boolean extendable) {
        long start = System.nanoTime();
        try {
            awaitPhases(start, limit);
        } catch (NotReadyException e) {
            Duration extended = extendable ? onThisHost(limit) : limit;
            if (extendable && silentAgents() == 0) {
                extended = cluster.systems().withSlack(extended);
            }
            if (extended.minus(limit).toSeconds() == 0) {
                throw e;
            }
            awaitPhases(start, extended);
        }
    }

    private void awaitPhases(long start, Duration limit) {
        long deadline = start + limit.toNanos();
        try {
            if (cluster.topology().vault()) {
                phase("vault", deadline, this::openVault);
            }
            phase("agents", deadline, this::awaitAgents);
            phase("gossip", deadline, cluster.readiness().check()::awaitGossip);
            phase("ready", deadline, cluster.readiness().check()::await);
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

    /** Nomad's agents wait for it, so it comes first. */
    private void openVault(Duration within) {
        ClusterVault vault = cluster.clusterVault();
        AtomicReference<String> problem = new AtomicReference<>("it does not answer");
        try {
            Waiting.await("Vault admits Nomad").atMost(within).until(() -> {
                requireNoCrashLoop();
                try {
                    if (vault.is(VaultClient.State.UNINITIALIZED)) {
                        vault.initialize();
                    }
                    // With workload identities Nomad must run by now, and a server that runs tasks waits for
                    // its Consul token.
                    if (VaultAccess.usesIdentities(cluster.topology()) && vault.is(VaultClient.State.ACTIVE)) {
                        awaitAgents(within);
                    }
                    vault.admitNomad();
                    return true;
                } catch (ClientException e) {
                    problem.set(String.valueOf(e.getMessage()));
                    return false;
                }
            });
        } catch (ConditionTimeoutException e) {
            throw new NotReadyException(
                    cluster.name(),
                    within,
                    List.of("Vault: " + problem.get() + ". "
                            + cluster.machines().ofVault().endOfLog(Service.VAULT)));
        }
    }

    /** The limit for this host, whose speed a short command measures. */
    private Duration onThisHost(Duration limit) {
        try {
            Machine machine = cluster.machines().all().get(0);
            machine.exec(Duration.ofSeconds(10), List.of("true"));
            return machine.hostSpeed().stretch(limit);
        } catch (MachineException e) {
            return limit;
        }
    }

    private void awaitAgents(Duration within) {
        List<NodeSpec> nodes = cluster.topology().nodes();
        try {
            Waiting.await("all agents answer")
                    .pollInterval(
                            (count, last) -> PAUSE_PER_AGENT.multipliedBy(silentAgents() + 3L * tokenProblems.size()))
                    .atMost(within)
                    .until(() -> {
                        boolean allAnswer = !Parallel.map(nodes, this::answers).contains(false);
                        if (!createTokens() || !allAnswer) {
                            requireNoCrashLoop();
                            return false;
                        }
                        return true;
                    });
        } catch (ConditionTimeoutException e) {
            List<String> silent = new ArrayList<>(nodes.stream()
                    .filter(node -> !answers(node))
                    .map(node -> node.name() + ": " + firstSilent(node).title() + " does not answer; the machine is "
                            + (cluster.machines().of(node).isUp() ? "up" : "down"))
                    .toList());
            nodes.stream()
                    .filter(node ->
                            !answers(node) && cluster.machines().of(node).isUp())
                    .filter(node -> !userFiles(node, firstSilent(node)).isEmpty())
                    .findFirst()
                    .ifPresent(node -> silent.add(node.name() + ": it has " + userFiles(node, firstSilent(node)) + ". "
                            + cluster.machines().of(node).endOfLog(Service.of(firstSilent(node)))));
            silent.addAll(tokenProblems.values());
            if (answering.isEmpty()) {
                silent.add("no agent was ever reached, for example "
                        + cluster.systems().all().get(0).url(nodes.get(0)));
            }
            throw new NotReadyException(cluster.name(), within, silent);
        }
    }

    /**
     * Creates the ACL tokens of each system as soon as it can, and returns whether all exist. Nomad's clients start only once their Consul
     * tokens exist.
     */
    private boolean createTokens() {
        for (AgentSystem system : cluster.systems().all()) {
            Agent agent = system.agent();
            if (tokenProblems.containsKey(agent)
                    && system.gossiping().stream().allMatch(node -> answering.contains(name(node, agent)))) {
                try {
                    // Asking for it is quick; a write without a leader would wait, and be repeated only every second or
                    // so.
                    system.leader();
                    system.restoreTokens();
                    tokenProblems.remove(agent);
                } catch (NoAgreedLeaderException | ClientException e) {
                    tokenProblems.put(
                            agent, "cannot create the ACL tokens of " + agent.title() + ": " + e.getMessage());
                }
            }
        }
        return tokenProblems.isEmpty();
    }

    /** On a node with a silent agent. Consul comes first, since a Nomad client waits for it. */
    private Agent firstSilent(NodeSpec node) {
        return !node.runs(Agent.CONSUL) || answering.contains(name(node, Agent.CONSUL)) ? Agent.NOMAD : Agent.CONSUL;
    }

    private long silentAgents() {
        return cluster.systems().all().stream()
                .flatMap(system -> system.agents().stream().map(node -> name(node, system.agent())))
                .filter(agent -> !answering.contains(agent))
                .count();
    }

    private static String name(NodeSpec node, Agent agent) {
        return node.name() + "/" + agent.label();
    }

    private boolean answers(NodeSpec node) {
        boolean all = true;
        for (AgentSystem system : cluster.systems().all()) {
            // Asks every agent, even after one that does not answer, so that the start of each is recorded at once.
            all &= !node.runs(system.agent()) || answers(node, system);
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
                String userFiles = userFiles(node, agent);
                String name = name(node, agent);
                if (!userFiles.isEmpty()
                        && !answering.contains(name)
                        && hasCrashed(node, agent)
                        && crashes.merge(name, 1, Integer::sum) >= CRASHES) {
                    throw new MachineException(
                            node.name(),
                            "the " + agent.label() + " agent does not start with " + userFiles + ". "
                                    + cluster.machines().of(node).endOfLog(Service.of(agent))
                                    + "\n  What to do: correct the configuration and launch again.");
                }
            }
        }
    }

    /** Whether the agent is down, or is another process than at the last check: on a busy host it takes seconds to crash. */
    private boolean hasCrashed(NodeSpec node, Agent agent) {
        try {
            String status = cluster.machines().of(node).services().status(Service.of(agent));
            // Such as "run: nomad: (pid 9".
            String process = status.startsWith("run:") ? status.replaceFirst("\\).*", "") : "";
            String before = Objects.requireNonNullElse(processes.put(name(node, agent), process), "");
            return status.startsWith("down:") || (!before.isEmpty() && !before.equals(process));
        } catch (MachineException e) {
            return false; // the machine itself is down, which the launch reports
        }
    }

    /** The names of the user's configuration files for an agent; empty if there are none. */
    private String userFiles(NodeSpec node, Agent agent) {
        Topology topology = cluster.topology();
        if (!node.runs(agent)) {
            return "";
        }
        return Stream.concat(
                        AgentProfiles.of(topology).map(like -> "the settings of " + like.folder()).stream(),
                        topology.configurationOf(agent, node).stream().map(ConfigurationFile::name))
                .collect(Collectors.joining(", "));
    }
}
