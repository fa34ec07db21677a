package io.nonet.cli.use;

import static io.nonet.cli.command.CliCommand.ClusterCommand.nameOption;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.Table;
import io.nonet.cli.fault.FaultsCommand;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ClusterLauncher;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Lease;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.ProvisionedCluster;
import io.nonet.cluster.UnfinishedOperation;
import io.nonet.cluster.Votes;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The status of a cluster, of which machines may be off or gone.
 *
 * @param topology the topology with the versions that the nodes run now
 * @param problems why the cluster is not ready, one sentence each
 * @param nodes all nodes, in the topology's order
 * @param expires when the certificates expire; empty if unknown
 * @param vault empty if the cluster has none, or its machine is down
 * @param voters see {@link Votes#voters}
 * @param warnings about active faults that no longer hold
 */
public record ClusterStatus(
        Topology topology,
        List<String> problems,
        List<NodeStatus> nodes,
        Optional<Instant> expires,
        Optional<AgentStatus> vault,
        Map<Agent, List<String>> voters,
        List<String> warnings) {
    private static final String UNKNOWN = "unknown";
    private static final String SILENT = "no answer";
    /** The statuses of working agents: of a member of the gossip pool, and of a Nomad client. */
    private static final List<String> HEALTHY = List.of("alive", "ready");

    /**
     * The status of a node.
     *
     * @param address the address that the other nodes use
     * @param consul empty if the machine is down, or runs no Consul
     * @param nomad likewise
     * @param silence present if the machine does not answer, and is not known to be down
     */
    public record NodeStatus(
            NodeSpec spec,
            String address,
            boolean up,
            Optional<AgentStatus> consul,
            Optional<AgentStatus> nomad,
            Optional<String> silence) {
        private boolean isDown() {
            return !up && silence.isEmpty();
        }
    }

    /**
     * The status of an agent.
     *
     * @param url the agent's address for clients on this host
     * @param leader whether most servers name it as the leader
     * @param status {@code no answer} if the agent does not answer, else its status according to the servers, such as {@code alive},
     *     {@code failed} or {@code ready}; {@code unknown} if no server answers
     */
    public record AgentStatus(URI url, boolean leader, String status) {}

    /** Checks a cluster. Throws an {@link EnvironmentUnusableException} if there is none, or if its topology is unknown. */
    public static ClusterStatus of(CliContext context, String name) {
        ClusterLauncher launcher = context.launcherOf(name);
        ProvisionedCluster found = launcher.find(name);
        Cluster cluster = launcher.open(found, Timeline.start(context.clock()));
        List<String> problems = new ArrayList<>();
        if (!found.complete()) {
            problems.add("Its launch has not finished.");
        }
        List<NodeSpec> all = cluster.topology().nodes();
        List<NodeSpec> up = nodesUp(cluster);
        if (up.isEmpty()
                && cluster.machines().size() == all.size()
                && all.stream().allMatch(node -> silence(cluster, node).isEmpty())) {
            problems.add("All its machines are down. Start them with ./nonet start" + nameOption(name) + ".");
        } else {
            all.stream()
                    .filter(node -> !up.contains(node))
                    .forEach(node -> problems.add(notUp(node, silence(cluster, node))));
        }
        boolean hasCertificate = found.lease()
                .filter(lease -> lease.hasExpired(context.clock().instant()))
                .isEmpty();
        if (!hasCertificate) {
            problems.add("Its certificates have expired. Renew them with ./nonet start" + nameOption(name) + ".");
        }
        try {
            cluster.directory().read();
        } catch (EnvironmentUnusableException e) {
            // Without the operator's certificate no agent answers.
            hasCertificate = false;
            problems.add(String.valueOf(e.getMessage()));
        }

        Map<Agent, Votes> votes = new EnumMap<>(Agent.class);
        List<NodeStatus> nodes = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        if (hasCertificate && found.complete() && !up.isEmpty()) {
            // At the same time, since each waits for the agents that are frozen or cut off.
            Parallel.run(List.of(
                    () -> nodes.addAll(nodes(cluster, up, true)),
                    () -> votes.putAll(votes(cluster)),
                    () -> warnings.addAll(lostFaults(cluster))));
        } else {
            nodes.addAll(nodes(cluster, up, hasCertificate));
        }
        List<String> lostQuorums = lostQuorums(cluster, votes);

        // If an agent is silent, the readiness check only finds that not all agents name a leader, which reads as if
        // there were none.
        boolean allAnswer = problems.isEmpty() && nodes.stream().noneMatch(ClusterStatus::hasSilentAgent);
        if (allAnswer && lostQuorums.isEmpty()) {
            problems.addAll(cluster.readiness().problems());
        }
        if (problems.isEmpty()) {
            problems.addAll(problems(nodes));
        }
        problems.addAll(lostQuorums);
        for (UnfinishedOperation operation : cluster.operations().unfinished()) {
            problems.add(
                    operation.isRunning()
                            ? "An operation is running: " + operation + "."
                            : "An operation is unfinished: " + operation + ". Finish it with ./"
                                    + operation.commandLine(name)
                                    + (operation.isHarmless() ? ", or with ./nonet heal" + nameOption(name) : "")
                                    + ".");
        }
        if (!problems.isEmpty() && hasCertificate) {
            int faults = Chaos.on(cluster).active().size();
            if (faults > 0) {
                problems.add(HumanText.count(faults, "active fault") + "; see ./nonet faults" + nameOption(name) + ".");
            } else if (allAnswer && cluster.readiness().needsJoin()) {
                problems.add("Gossip may not mend this by itself. ./nonet heal --wait" + nameOption(name)
                        + " makes the agents join again.");
            }
        }
        return new ClusterStatus(
                cluster.topology(),
                problems,
                nodes,
                found.lease().map(Lease::expires),
                vault(cluster, up, hasCertificate),
                voters(votes),
                warnings);
    }

    /** The votes in Consul and Nomad, in this order. */
    public static Map<Agent, Votes> votes(Cluster cluster) {
        Map<Agent, Votes> votes = new EnumMap<>(Agent.class);
        Parallel.byItem(cluster.systems(), AgentSystem::votes).forEach((system, own) -> votes.put(system.agent(), own));
        return votes;
    }

    private static Map<Agent, List<String>> voters(Map<Agent, Votes> votes) {
        Map<Agent, List<String>> voters = new EnumMap<>(Agent.class);
        votes.forEach((agent, own) -> voters.put(agent, own.voters()));
        return voters;
    }

    /** Says of each system that cannot elect a leader why that is, and what to do. */
    public static List<String> lostQuorums(Cluster cluster, Map<Agent, Votes> votes) {
        return votes.values().stream()
                .flatMap(own -> own.lostQuorum().stream())
                .map(loss -> loss + " Bring the voters back with ./nonet heal" + nameOption(cluster.name())
                        + ", or see \"A lost quorum\" in docs/reference/operations.md.")
                .toList();
    }

    private static List<String> lostFaults(Cluster cluster) {
        Chaos chaos = Chaos.on(cluster);
        List<ActiveFault> active = chaos.active();
        try {
            return active.isEmpty() ? List.of() : FaultsCommand.warnings(chaos.adrift(), chaos.drifts(active));
        } catch (MachineException | TopologyException e) {
            return List.of("Cannot check whether the faults are still in place: " + e.getMessage());
        }
    }

    private static Optional<AgentStatus> vault(Cluster cluster, List<NodeSpec> up, boolean hasCertificate) {
        return cluster.topology()
                .vaultNode()
                .filter(up::contains)
                .map(node -> new AgentStatus(
                        cluster.machine(node).vault(),
                        false,
                        hasCertificate ? cluster.vault().status() : UNKNOWN));
    }

    private String vaultStatus() {
        return vault.map(AgentStatus::status).orElse("down");
    }

    private static boolean hasSilentAgent(NodeStatus node) {
        return isSilent(node.consul()) || isSilent(node.nomad());
    }

    private static boolean isSilent(Optional<AgentStatus> agent) {
        return agent.filter(found -> found.status().equals(SILENT)).isPresent();
    }

    /** The status of a cluster that has just become ready, so all its machines are up. */
    public static ClusterStatus ofReady(Cluster cluster, Instant expires) {
        List<NodeStatus> nodes = nodes(cluster, cluster.topology().nodes(), true);
        // It is ready only if all servers vote.
        Map<Agent, List<String>> voters = new EnumMap<>(Agent.class);
        cluster.systems()
                .forEach(system -> voters.put(
                        system.agent(),
                        system.servers().stream().map(NodeSpec::name).toList()));
        return new ClusterStatus(
                cluster.topology(),
                List.of(),
                nodes,
                Optional.of(expires),
                vault(cluster, cluster.topology().nodes(), true),
                voters,
                List.of());
    }

    /** The status of all nodes of a cluster. */
    public static List<NodeStatus> nodes(Cluster cluster) {
        return nodes(cluster, nodesUp(cluster), true);
    }

    /** @param up the nodes whose machines are up */
    private static List<NodeStatus> nodes(Cluster cluster, List<NodeSpec> up, boolean hasCertificate) {
        // Consul and Nomad in parallel, since agents without a leader take long to answer.
        Map<Agent, Map<NodeSpec, AgentStatus>> agents = new ConcurrentHashMap<>();
        Parallel.forEach(
                cluster.systems(), system -> agents.put(system.agent(), agents(cluster, system, up, hasCertificate)));
        return cluster.topology().nodes().stream()
                .map(node -> new NodeStatus(
                        node,
                        cluster.findMachine(node).map(Machine::address).orElse("-"),
                        up.contains(node),
                        Optional.ofNullable(
                                agents.getOrDefault(Agent.CONSUL, Map.of()).get(node)),
                        Optional.ofNullable(
                                agents.getOrDefault(Agent.NOMAD, Map.of()).get(node)),
                        silence(cluster, node)))
                .toList();
    }

    /** The nodes whose machines exist and are up. */
    private static List<NodeSpec> nodesUp(Cluster cluster) {
        List<Machine> off = cluster.machinesOff();
        return cluster.machines().stream()
                .filter(machine -> !off.contains(machine))
                .map(Machine::node)
                .toList();
    }

    /** The status of the agents of Consul or Nomad, on machines that are up. */
    private static Map<NodeSpec, AgentStatus> agents(
            Cluster cluster, AgentSystem system, List<NodeSpec> up, boolean hasCertificate) {
        List<NodeSpec> asked = system.agents().stream().filter(up::contains).toList();
        CompletableFuture<Optional<NodeSpec>> leading =
                CompletableFuture.supplyAsync(() -> hasCertificate ? leader(system) : Optional.empty());
        List<Boolean> answers = Parallel.map(asked, node -> hasCertificate && system.answers(node));
        Optional<NodeSpec> leader = leading.join();
        // Ask the leader first: a server that is cut off sees all others as failed.
        Map<String, String> states = system.servers().stream()
                .filter(server -> asked.contains(server) && answers.get(asked.indexOf(server)))
                .sorted(Comparator.comparing(server -> !leader.equals(Optional.of(server))))
                .map(server -> states(cluster, system, server))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(Map.of());
        Map<NodeSpec, AgentStatus> agents = new HashMap<>();
        for (int i = 0; i < asked.size(); i++) {
            NodeSpec node = asked.get(i);
            String status = answers.get(i) || !hasCertificate ? states.getOrDefault(node.name(), UNKNOWN) : SILENT;
            agents.put(node, new AgentStatus(system.url(node), leader.equals(Optional.of(node)), status));
        }
        return agents;
    }

    private static Optional<NodeSpec> leader(AgentSystem system) {
        try {
            return Optional.of(system.majorityLeader());
        } catch (NoAgreedLeaderException e) {
            return Optional.empty();
        }
    }

    /** The status of each agent according to a server, by node; empty if the server does not answer. */
    private static Map<String, String> states(Cluster cluster, AgentSystem system, NodeSpec server) {
        Map<String, String> states = new HashMap<>();
        try {
            system.members(server).forEach(member -> states.put(member.name(), HumanText.word(member.status())));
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

    /** Why a cluster with these nodes is not ready, one sentence each; empty if nothing is wrong with them. */
    public static List<String> problems(List<NodeStatus> nodes) {
        List<String> problems = new ArrayList<>();
        Map<String, List<String>> nodesByProblem = new LinkedHashMap<>();
        for (NodeStatus node : nodes) {
            if (!node.up()) {
                problems.add(notUp(node.spec(), node.silence()));
            }
            node.consul().ifPresent(agent -> problem(node, "Consul", agent, nodesByProblem));
            node.nomad().ifPresent(agent -> problem(node, "Nomad", agent, nodesByProblem));
        }
        nodesByProblem.forEach((problem, names) -> problems.add(String.join(", ", names) + ": " + problem));
        return problems;
    }

    private static String notUp(NodeSpec node, Optional<String> silence) {
        return "The machine of " + node.name()
                + silence.map(what -> " does not answer, but may still run: " + what + ".")
                        .orElse(" is down or gone.");
    }

    private static Optional<String> silence(Cluster cluster, NodeSpec node) {
        return cluster.findMachine(node).flatMap(Machine::silence);
    }

    private static void problem(
            NodeStatus node, String system, AgentStatus agent, Map<String, List<String>> nodesByProblem) {
        if (!HEALTHY.contains(agent.status())) {
            nodesByProblem
                    .computeIfAbsent(
                            "expected the " + system + " agent to be alive, found " + agent.status(),
                            problem -> new ArrayList<>())
                    .add(node.spec().name());
        }
    }

    public String name() {
        return topology.name();
    }

    public boolean ready() {
        return problems.isEmpty();
    }

    /**
     * The status as text.
     *
     * @param throughSsh whether agents are reached through SSH; their local ports are left out then, since each command has others
     */
    public List<String> lines(Instant now, boolean throughSsh) {
        Table table = throughSsh
                ? new Table("NODE", "ROLE", "ADDRESS", "MACHINE", "CONSUL", "NOMAD")
                : new Table("NODE", "ROLE", "ADDRESS", "MACHINE", "CONSUL", "PORT", "NOMAD", "PORT");
        for (NodeStatus node : nodes) {
            List<String> cells = new ArrayList<>(List.of(
                    node.spec().name(),
                    node.spec().rolesLabel(),
                    node.address(),
                    node.up() ? "up" : node.isDown() ? "down" : SILENT));
            for (Optional<AgentStatus> agent : List.of(node.consul(), node.nomad())) {
                cells.add(agent.map(found -> found.status() + (found.leader() ? ", leader" : ""))
                        .orElse("-"));
                if (!throughSsh) {
                    cells.add(agent.map(found -> Integer.toString(found.url().getPort()))
                            .orElse("-"));
                }
            }
            table.row(cells.toArray(new String[0]));
        }
        List<String> lines = new ArrayList<>(table.lines());
        lines.add("");
        voters.forEach((agent, names) -> lines.add(votersLine(agent, names)));
        lines.add(
                throughSsh
                        ? "The agents are reached through SSH; nonet env opens tunnels to them."
                        : "The agents listen on https://127.0.0.1:PORT, and require the operator's certificate.");
        if (topology.datacenters().size() > 1) {
            topology.datacenters()
                    .forEach(datacenter -> lines.add("Datacenter " + datacenter + ": "
                            + topology.nodesIn(datacenter).stream()
                                    .map(NodeSpec::name)
                                    .collect(Collectors.joining(", "))
                            + "."));
        }
        if (topology.acl()) {
            lines.add("ACLs deny what no token allows; nonet env sets the operator's tokens.");
        }
        if (topology.plainApi()) {
            lines.add("Tasks can also call the agents in plain HTTP, on the ports 8500 and 4646.");
        }
        if (topology.offline()) {
            lines.add("Offline: the nodes and their tasks reach only each other.");
        }
        if (topology.connect()) {
            lines.add("Connect is on: jobs can have sidecars and gateways.");
        }
        topology.vaultNode()
                .ifPresent(node ->
                        lines.add("Vault " + topology.vaultVersion() + " on " + node.name() + ": " + vaultStatus()
                                + vault.filter(any -> !throughSsh)
                                        .map(found -> ", at " + found.url())
                                        .orElse("") + "; nonet env sets its root token."));
        lines.add("Versions: " + HumanText.versions(topology) + ".");
        warnings.forEach(warning -> lines.add("Warning: " + warning));
        lines.add("Cluster " + name() + (ready() ? " is ready" : " is not ready")
                + expires.map(end -> "; it " + HumanText.expiry(end, now)).orElse("")
                + (ready() ? "." : ":"));
        problems.forEach(problem -> lines.add("  - " + problem));
        return lines;
    }

    private String votersLine(Agent agent, List<String> names) {
        if (names.isEmpty()) {
            return agent.title() + "'s voters: unknown.";
        }
        List<String> others = topology.nodes(agent.servers()).stream()
                .map(NodeSpec::name)
                .filter(server -> !names.contains(server))
                .toList();
        return agent.title() + "'s voters: " + String.join(", ", names)
                + (others.isEmpty() ? "" : "; without a vote: " + String.join(", ", others)) + ".";
    }

    /**
     * The status as JSON.
     *
     * <pre>{@code
     * {"cluster": "nonet", "ready": true, "problems": [], "expires": "2030-01-01T00:00:00Z" or null,
     *  "voters": {"consul": ["consul-0", …], "nomad": [] if unknown}, "warnings": [],
     *  "versions": {"consul": "1.14.3", "nomad": "1.4.3, nomad-server=1.6.1"},
     *  "acl": false, "plainApi": false, "offline": false, "datacenters": {"dc1": ["consul-0", …]},
     *  "connect": false, "vault": {"node": "nomad-server-0", "version": "1.13.2", "status": "active", "url": "https://…"} or null,
     *  "nodes": [{"name": "consul-0", "role": "consul-server", "runs": ["consul-server"], "address": "10.83.7.11", "up": true,
     *             "consul": {"url": "https://127.0.0.1:32801", "leader": true, "status": "alive"},
     *             "nomad": the same, or null where none runs or the machine is down}]}
     * }</pre>
     */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("cluster", name()).put("ready", ready());
        problems.forEach(json.putArray("problems")::add);
        json.put("expires", expires.map(Instant::toString).orElse(null));
        topology.versionsByAgent().forEach(json.putObject("versions")::put);
        json.put("acl", topology.acl()).put("plainApi", topology.plainApi()).put("offline", topology.offline());
        json.put("connect", topology.connect()).putNull("vault");
        topology.vaultNode().ifPresent(node -> json.putObject("vault")
                .put("node", node.name())
                .put("version", topology.vaultVersion())
                .put("status", vaultStatus())
                .put("url", vault.map(found -> found.url().toString()).orElse(null)));
        ObjectNode datacenters = json.putObject("datacenters");
        for (String datacenter : topology.datacenters()) {
            topology.nodesIn(datacenter).stream().map(NodeSpec::name).forEach(datacenters.putArray(datacenter)::add);
        }
        ObjectNode voting = json.putObject("voters");
        topology.agents()
                .forEach(agent -> voters.getOrDefault(agent, List.of()).forEach(voting.putArray(agent.label())::add));
        warnings.forEach(json.putArray("warnings")::add);
        json.set("nodes", json(nodes));
        return json;
    }

    /** The field {@code nodes} of the status as JSON. */
    public static ArrayNode json(List<NodeStatus> seen) {
        ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
        for (NodeStatus node : seen) {
            ObjectNode one = nodes.addObject()
                    .put("name", node.spec().name())
                    .put("role", node.spec().role().label())
                    .put("address", node.address())
                    .put("up", node.up());
            node.spec().runs().forEach(one.putArray("runs")::add);
            one.set("consul", node.consul().map(ClusterStatus::json).orElse(null));
            one.set("nomad", node.nomad().map(ClusterStatus::json).orElse(null));
        }
        return nodes;
    }

    private static ObjectNode json(AgentStatus agent) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("url", agent.url().toString())
                .put("leader", agent.leader())
                .put("status", agent.status());
    }
}
