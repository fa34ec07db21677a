package io.nonet.operator.internal;

import static io.nonet.operator.internal.CheckedStatus.SILENT;
import static io.nonet.operator.internal.CheckedStatus.UNKNOWN;
import static io.nonet.operator.internal.FaultsInPlace.named;

import io.nonet.chaos.ActiveFault;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the agents of Consul or of Nomad for a cluster's status, and tells which injected fault explains which problem. Asks no agent that
 * a fault keeps from answering.
 */
public final class SystemCheck {
    /** The statuses of working agents: of a member of the gossip pool, and of a Nomad client. */
    private static final List<String> HEALTHY = List.of("alive", "ready");

    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final FaultsInPlace faults;
    private final AgentSystem system;
    private final String title;

    private SystemCheck(Cluster cluster, ClusterDirectory directory, FaultsInPlace faults, AgentSystem system) {
        this.cluster = cluster;
        this.directory = directory;
        this.faults = faults;
        this.system = faults.applyTo(system);
        this.title = system.agent().title();
    }

    /** The checks of Consul, if the cluster has that, and of Nomad. */
    public static List<SystemCheck> of(RunningCluster cluster) {
        return of(cluster, cluster.directory(), cluster.systems(), FaultsInPlace.of(cluster));
    }

    static List<SystemCheck> of(
            Cluster cluster, ClusterDirectory directory, AgentSystems systems, FaultsInPlace faults) {
        return systems.all().stream()
                .map(system -> new SystemCheck(cluster, directory, faults, system))
                .toList();
    }

    public AgentSystem system() {
        return system;
    }

    /**
     * The server for a user's calls; empty if none answers. If possible it follows the leader, since most faults hit that. Otherwise it is
     * one that no fault hits, and that reaches the most others.
     */
    public Optional<NodeSpec> bestServer() {
        Comparator<NodeSpec> leastHit = Comparator.comparing(this::isBroken)
                .thenComparingInt(server -> cutOffFrom(server, system.servers()).size());
        List<NodeSpec> servers = system.servers().stream().sorted(leastHit).toList();
        // A server that was just cut off still names its leader.
        return system.follower()
                .filter(follower -> leastHit.compare(follower, servers.get(0)) == 0)
                .or(() -> servers.stream().filter(system::answers).findFirst());
    }

    private boolean isBroken(NodeSpec server) {
        return faults.hitting(server, system.service()).stream()
                .anyMatch(active -> !active.fault().footprint().breaks().isEmpty());
    }

    /** The faults that keep these agents from answering this host, in parentheses after a space; empty if there are none. */
    public String whySilent(List<NodeSpec> nodes) {
        return named(nodes.stream()
                .flatMap(node -> faults.silencing(Link.HOST, node, system.service()).stream())
                .toList());
    }

    /** The status of the agents on the machines that are up. Without a certificate it asks none. */
    Map<NodeSpec, AgentStatus> agents(List<NodeSpec> up, boolean hasCertificate) {
        List<NodeSpec> asked = system.agents().stream().filter(up::contains).toList();
        List<NodeSpec> leaders = new ArrayList<>();
        Map<NodeSpec, Boolean> answers = new HashMap<>();
        if (hasCertificate) {
            Parallel.run(List.of(
                    () -> leader().ifPresent(leaders::add),
                    () -> answers.putAll(Parallel.byItem(asked, system::answers))));
        }
        // Ask the leader first: a server that is cut off sees all others as failed.
        Map<String, String> states = system.servers().stream()
                .filter(server -> answers.getOrDefault(server, false))
                .sorted(Comparator.comparing((NodeSpec server) -> !leaders.contains(server))
                        .thenComparing(server -> !reachesMost(server)))
                .map(this::states)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(Map.of());
        Map<NodeSpec, AgentStatus> agents = new HashMap<>();
        for (NodeSpec node : asked) {
            String status = answers.getOrDefault(node, true) ? states.getOrDefault(node.name(), UNKNOWN) : SILENT;
            agents.put(node, new AgentStatus(system.url(node), leaders.contains(node), status));
        }
        return agents;
    }

    /** Followers go on naming a leader for some seconds after a fault has taken it from them. */
    private Optional<NodeSpec> leader() {
        try {
            return Optional.of(system.majorityLeader())
                    .filter(leader -> faults.halting(leader, system.service()).isEmpty() && reachesMost(leader));
        } catch (NoAgreedLeaderException e) {
            return Optional.empty();
        }
    }

    /** The status of each agent according to a server, by node; empty if the server does not answer. */
    private Map<String, String> states(NodeSpec server) {
        Map<String, String> states = new HashMap<>();
        try {
            system.members(server)
                    .forEach(member ->
                            states.put(member.name(), member.status().name().toLowerCase(Locale.ROOT)));
            if (system.agent() == Agent.NOMAD) {
                cluster.nomad(server).stale().nodes().current().forEach(node -> states.put(node.name(), word(node)));
            }
        } catch (ClientException | MachineException e) {
            if (e instanceof ClientException call) {
                call.throwIfIncompleteAnswer();
            }
            // What was read before the error is valid. If that is nothing, the next server is asked.
        }
        return states;
    }

    private static String word(NodeStub node) {
        return node.status() + (node.drain() ? ", draining" : node.isEligible() ? "" : ", ineligible");
    }

    /** What is wrong with the agents of these nodes: one problem for all that have the same. */
    List<String> problems(List<NodeStatus> nodes) {
        Map<NodeSpec, AgentStatus> agents = new LinkedHashMap<>();
        nodes.forEach(node -> node.of(system.agent()).ifPresent(agent -> agents.put(node.spec(), agent)));
        Optional<NodeSpec> leader = CheckedStatus.leader(nodes, system.agent());
        boolean noServerAnswers = system.servers().stream().noneMatch(server -> answers(agents.get(server)));
        Map<String, List<NodeSpec>> byProblem = new LinkedHashMap<>();
        agents.forEach((node, agent) -> {
            // It is not a client's fault that no server tells about it.
            if (!(noServerAnswers && agent.status().equals(UNKNOWN))) {
                problem(node, agent.status(), leader)
                        .ifPresent(problem -> byProblem
                                .computeIfAbsent(problem, any -> new ArrayList<>())
                                .add(node));
            }
        });
        List<String> problems = new ArrayList<>();
        byProblem.forEach((problem, alike) -> problems.add(Words.names(alike) + ": " + problem));
        return problems;
    }

    private static boolean answers(@Nullable AgentStatus agent) {
        return agent != null && !agent.status().equals(SILENT);
    }

    private Optional<String> problem(NodeSpec node, String status, Optional<NodeSpec> leader) {
        List<ActiveFault> halts = faults.halting(node, system.service());
        if (halts.isEmpty()) {
            List<ActiveFault> hides = faults.cutting(Link.HOST, node, system.service());
            Optional<String> cut = cutOff(node, leader);
            if (!hides.isEmpty()) {
                return Optional.of("this host is cut off from the " + title + " agent" + named(hides)
                        + cut.map(", which is "::concat).orElse(""));
            }
            if (cut.isPresent()) {
                return cut;
            }
        }
        if (status.startsWith("ready, ")) {
            return Optional.of("the client is " + status
                    + (directory.readDrained().contains(node.name())
                            ? "; nonet heal --name " + cluster.name() + " ends the drain"
                            : ""));
        }
        return HEALTHY.contains(status)
                ? Optional.empty()
                : Optional.of("expected the " + title + " agent to be alive, found " + status
                        + named(faults.hitting(node, system.service())));
    }

    /** Whether a fault cuts an agent off from servers that it needs. */
    boolean hasCutOffAgent(List<NodeStatus> nodes) {
        Optional<NodeSpec> leader = CheckedStatus.leader(nodes, system.agent());
        return system.agents().stream().anyMatch(node -> cutOff(node, leader).isPresent());
    }

    /** Blames the side of a partition that lacks the majority of the servers, and not those who miss that side. */
    private Optional<String> cutOff(NodeSpec node, Optional<NodeSpec> leader) {
        List<NodeSpec> majority =
                system.servers().stream().filter(this::reachesMost).toList();
        List<NodeSpec> lost = cutOffFrom(node, majority.isEmpty() ? system.servers() : majority);
        String whom;
        if (leader.isPresent() && lost.contains(leader.get())) {
            whom = "leader " + leader.get().name();
        } else if (!lost.isEmpty() && !majority.contains(node)) {
            whom = (lost.size() == 1 ? "server " : "servers ") + Words.names(lost);
        } else {
            return Optional.empty();
        }
        List<ActiveFault> cuts = lost.stream()
                .flatMap(server -> faults.cutting(node.name(), server, system.service()).stream())
                .toList();
        return Optional.of("cut off from " + title + "'s " + whom + named(cuts));
    }

    private List<NodeSpec> cutOffFrom(NodeSpec node, List<NodeSpec> servers) {
        return servers.stream()
                .filter(server ->
                        !faults.cutting(node.name(), server, system.service()).isEmpty())
                .toList();
    }

    private boolean reachesMost(NodeSpec server) {
        List<NodeSpec> servers = system.servers();
        return servers.size() - cutOffFrom(server, servers).size() > servers.size() / 2;
    }

    /** Whether most servers answer, and yet there is no leader. */
    boolean lacksLeader(List<NodeStatus> nodes) {
        List<AgentStatus> servers = nodes.stream()
                .filter(node -> node.spec().is(system.agent().servers()))
                .flatMap(node -> node.of(system.agent()).stream())
                .toList();
        return servers.stream().noneMatch(AgentStatus::leader)
                && servers.stream().filter(SystemCheck::answers).count()
                        > system.servers().size() / 2;
    }
}
