package io.nonet.operator.internal;

import static io.nonet.operator.internal.CheckedStatus.SILENT;
import static io.nonet.operator.internal.CheckedStatus.UNKNOWN;
import static io.nonet.operator.internal.FaultsInPlace.named;
import static java.util.Objects.requireNonNull;

import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.Votes;
import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Finds out the status of a cluster, of which machines may be off or gone. */
public final class StatusCheck {
    private final RunningCluster cluster;
    private final String nameOption;
    private final FaultsInPlace faults;
    private final List<SystemCheck> systems;

    private StatusCheck(RunningCluster cluster, String nameOption, FaultsInPlace faults) {
        this.cluster = cluster;
        this.nameOption = nameOption;
        this.faults = faults;
        this.systems = SystemCheck.of(cluster, cluster.directory(), cluster.systems(), faults);
    }

    /**
     * A check that asks every agent, whatever faults are active. It costs the machines no commands, so it suits a caller that polls.
     *
     * @param nameOption what selects the cluster in the commands that problems recommend, such as {@code --name other} after a space
     */
    public static StatusCheck ignoringFaults(RunningCluster cluster, String nameOption) {
        return new StatusCheck(cluster, nameOption, FaultsInPlace.NONE);
    }

    /** Checks a cluster whose launch has finished. */
    public static CheckedStatus run(RunningCluster cluster) {
        return new StatusCheck(cluster, " --name " + cluster.name(), FaultsInPlace.of(cluster))
                .run(true, Optional.empty(), cluster.timeline().instant());
    }

    /** Checks a cluster as its provider has found it. For the option see {@link #ignoringFaults}. */
    public static CheckedStatus run(RunningCluster cluster, ProvisionedCluster found, String nameOption, Instant now) {
        FaultsInPlace faults = found.complete() ? FaultsInPlace.of(cluster) : FaultsInPlace.NONE;
        return new StatusCheck(cluster, nameOption, faults).run(found.complete(), found.lease(), now);
    }

    private CheckedStatus run(boolean isComplete, Optional<Lease> lease, Instant now) {
        List<String> problems = new ArrayList<>();
        if (!isComplete) {
            problems.add("Its launch has not finished.");
        }
        Optional<String> noCertificate = certificateProblem(lease, now);
        boolean hasCertificate = noCertificate.isEmpty();
        List<NodeSpec> up = nodesUp();
        boolean asksAgents = hasCertificate && isComplete && !up.isEmpty();

        List<NodeStatus> nodes = new ArrayList<>();
        Map<Agent, Votes> votes = new EnumMap<>(Agent.class);
        List<AgentStatus> vault = new ArrayList<>();
        AtomicReference<RefusedCalls> refused = new AtomicReference<>(RefusedCalls.NONE);
        // At the same time, since each waits for the agents that are slow.
        Parallel.run(List.of(
                () -> nodes.addAll(nodes(up, hasCertificate)),
                () -> votes.putAll(asksAgents ? votes() : Map.of()),
                () -> refused.set(RefusedCalls.read(
                        cluster.topology(),
                        up.stream().map(node -> cluster.machines().of(node)).toList())),
                () -> vault(up, hasCertificate).ifPresent(vault::add)));

        if (up.isEmpty()
                && cluster.machines().all().size() == nodes.size()
                && nodes.stream().allMatch(node -> node.silence().isEmpty())) {
            problems.add("All its machines are down. Start them with ./nonet start" + nameOption + ".");
        } else if (isComplete && cluster.machines().all().isEmpty()) {
            problems.add("All its machines are gone, as after a removal that did not finish. ./nonet down" + nameOption
                    + " removes the rest.");
        } else {
            problems.addAll(machineProblems(nodes));
        }
        noCertificate.ifPresent(problems::add);
        boolean allAnswer = problems.isEmpty() && nodes.stream().noneMatch(StatusCheck::hasSilentAgent);
        if (asksAgents) {
            problems.addAll(agentProblems(nodes, votes, allAnswer));
            // What takes a whole system away comes before what is wrong with single nodes.
            problems.addAll(0, lostQuorums(votes));
        }
        cluster.operations().unfinished().forEach(operation -> problems.add(problem(operation)));
        if (!problems.isEmpty() && hasCertificate) {
            boolean isPartlyOff = isComplete
                    && !up.isEmpty()
                    && up.size() < cluster.machines().all().size()
                    && nodes.stream().allMatch(node -> node.silence().isEmpty());
            advice(allAnswer, isPartlyOff).ifPresent(problems::add);
        }
        Map<Agent, List<String>> voters = new EnumMap<>(Agent.class);
        votes.forEach((agent, own) -> voters.put(agent, own.voters()));
        return new CheckedStatus(
                cluster.topology(),
                problems,
                nodes,
                lease.map(Lease::expires),
                vault.stream().findFirst(),
                voters,
                asksAgents ? faults.warnings() : List.of(),
                requireNonNull(refused.get()));
    }

    /** The status of a cluster that has just become ready, so all its machines are up, and all its servers vote. */
    public CheckedStatus ofReady(Instant expires) {
        List<NodeSpec> all = cluster.topology().nodes();
        Map<Agent, List<String>> voters = new EnumMap<>(Agent.class);
        for (AgentSystem system : cluster.systems().all()) {
            voters.put(
                    system.agent(),
                    system.servers().stream().map(NodeSpec::name).toList());
        }
        return new CheckedStatus(
                cluster.topology(),
                List.of(),
                nodes(all, true),
                Optional.of(expires),
                vault(all, true),
                voters,
                List.of(),
                RefusedCalls.NONE);
    }

    /** Without the operator's certificate no agent answers. */
    private Optional<String> certificateProblem(Optional<Lease> lease, Instant now) {
        if (lease.isPresent() && lease.get().hasExpired(now)) {
            return Optional.of("Its certificates have expired. Renew them with ./nonet start" + nameOption + ".");
        }
        try {
            cluster.directory().read();
            return Optional.empty();
        } catch (EnvironmentUnusableException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * The readiness check runs only if nothing is silent or cut off. It would wait for those agents, and then only find that not all name a
     * leader, which reads as if there were none.
     */
    private List<String> agentProblems(List<NodeStatus> nodes, Map<Agent, Votes> votes, boolean allAnswer) {
        List<String> problems = new ArrayList<>(agentProblems(nodes));
        Optional<String> silentVault = silentVault(nodes);
        if (allAnswer
                && lostQuorums(votes).isEmpty()
                && silentVault.isEmpty()
                && systems.stream().noneMatch(system -> system.hasCutOffAgent(nodes))) {
            List<String> unready = cluster.readiness().check().problems();
            return unready.isEmpty()
                    ? problems
                    : unready.stream().map(this::withCause).toList();
        }
        silentVault.ifPresent(problems::add);
        for (SystemCheck check : systems) {
            Agent agent = check.system().agent();
            Votes own = votes.get(agent);
            if (own != null && own.lostQuorum().isEmpty() && check.lacksLeader(nodes)) {
                problems.addFirst(agent.title() + " is electing a leader.");
            }
        }
        return problems;
    }

    private List<String> agentProblems(List<NodeStatus> nodes) {
        return systems.stream()
                .flatMap(system -> system.problems(nodes).stream())
                .toList();
    }

    /** Adds the faults of the node that a problem begins with. */
    private String withCause(String problem) {
        for (NodeSpec node : cluster.topology().nodes()) {
            if (problem.startsWith(node.name() + ": ")) {
                return node.name()
                        + named(faults.on(node))
                        + problem.substring(node.name().length());
            }
        }
        return problem;
    }

    private Optional<String> silentVault(List<NodeStatus> nodes) {
        return nodes.stream()
                .filter(node -> node.up() && cluster.topology().vaultNode().equals(Optional.of(node.spec())))
                .map(NodeStatus::spec)
                .filter(this::isVaultSilenced)
                .map(node -> node.name() + ": expected Vault to be active, found " + SILENT
                        + named(faults.silencing(Link.HOST, node, Service.VAULT)))
                .findFirst();
    }

    private boolean isVaultSilenced(NodeSpec node) {
        return !faults.silencing(Link.HOST, node, Service.VAULT).isEmpty();
    }

    private String problem(UnfinishedOperation operation) {
        return operation.isRunning()
                ? "An operation is running: " + operation + "."
                : "An operation is unfinished: " + operation + ". Finish it with ./"
                        + operation.commandLine(cluster.name())
                        + (operation.isHarmless() ? ", or with ./nonet heal" + nameOption : "") + ".";
    }

    private Optional<String> advice(boolean allAnswer, boolean isPartlyOff) {
        int active = new FaultInjector(cluster).active().size();
        if (active > 0) {
            return Optional.of(MessageText.count(active, "active fault") + "; see ./nonet faults" + nameOption + ".");
        }
        if (isPartlyOff) {
            return Optional.of("./nonet start" + nameOption + " starts the machines that are off.");
        }
        return allAnswer && cluster.readiness().check().needsJoin()
                ? Optional.of("Gossip may not fix this by itself. ./nonet heal --wait" + nameOption
                        + " makes the agents join again.")
                : Optional.empty();
    }

    /** The votes in Consul and Nomad, in this order. */
    public Map<Agent, Votes> votes() {
        Map<Agent, Votes> votes = new EnumMap<>(Agent.class);
        Parallel.byItem(systems, check -> cluster.quorums().votes(check.system()))
                .forEach((check, own) -> votes.put(check.system().agent(), own));
        return votes;
    }

    /** Says of each system that cannot elect a leader why that is, and what to do. */
    public List<String> lostQuorums(Map<Agent, Votes> votes) {
        return votes.values().stream()
                .flatMap(own -> own.lostQuorum().stream())
                .map(loss -> loss + " Bring the voters back with ./nonet heal" + nameOption
                        + ", or see \"A lost quorum\" in docs/operations.md.")
                .toList();
    }

    /** The status of all nodes. */
    public List<NodeStatus> nodes() {
        return nodes(nodesUp(), true);
    }

    /** Why a cluster with these nodes is not ready, one sentence each; empty if nothing is wrong with them. */
    public List<String> problems(List<NodeStatus> nodes) {
        List<String> problems = new ArrayList<>(machineProblems(nodes));
        problems.addAll(agentProblems(nodes));
        return problems;
    }

    private List<String> machineProblems(List<NodeStatus> nodes) {
        return nodes.stream()
                .filter(node -> !node.up())
                .map(node -> "The machine of " + node.spec().name()
                        + node.silence()
                                .map(what -> " does not answer, but may still run: " + what)
                                .orElse(" is down or gone")
                        + named(faults.halting(node.spec(), Service.LINK)) + ".")
                .toList();
    }

    /** @param up the nodes whose machines are up */
    private List<NodeStatus> nodes(List<NodeSpec> up, boolean hasCertificate) {
        Map<Agent, Map<NodeSpec, AgentStatus>> agents = new EnumMap<>(Agent.class);
        Parallel.byItem(systems, check -> check.agents(up, hasCertificate))
                .forEach((check, own) -> agents.put(check.system().agent(), own));
        return cluster.topology().nodes().stream()
                .map(node -> new NodeStatus(
                        node,
                        cluster.machines().find(node).map(Machine::address).orElse("-"),
                        up.contains(node),
                        Optional.ofNullable(
                                agents.getOrDefault(Agent.CONSUL, Map.of()).get(node)),
                        Optional.ofNullable(
                                agents.getOrDefault(Agent.NOMAD, Map.of()).get(node)),
                        cluster.machines().find(node).flatMap(Machine::silence)))
                .toList();
    }

    /** The nodes whose machines exist and are up. */
    private List<NodeSpec> nodesUp() {
        List<Machine> off = cluster.machines().allOff();
        return cluster.machines().all().stream()
                .filter(machine -> !off.contains(machine))
                .map(Machine::node)
                .toList();
    }

    private Optional<AgentStatus> vault(List<NodeSpec> up, boolean hasCertificate) {
        return cluster.topology().vaultNode().filter(up::contains).map(node -> {
            String status = !hasCertificate
                    ? UNKNOWN
                    : isVaultSilenced(node) ? SILENT : cluster.vault().status();
            return new AgentStatus(cluster.machines().of(node).vault(), false, status);
        });
    }

    private static boolean hasSilentAgent(NodeStatus node) {
        return isSilent(node.consul()) || isSilent(node.nomad());
    }

    private static boolean isSilent(Optional<AgentStatus> agent) {
        return agent.filter(found -> found.status().equals(SILENT)).isPresent();
    }
}
