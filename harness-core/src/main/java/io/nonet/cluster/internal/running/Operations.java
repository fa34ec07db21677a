package io.nonet.cluster.internal.running;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.RecordedFault;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.running.Quorum.Absence;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * The rules for all that changes a running cluster: {@code NodeChanges}, {@code Reconfiguration}, {@code CertificateRotation}, {@code
 * GossipRotation}, {@code Snapshots.restore}, {@link Cluster#upgrade} and the restart of an agent.
 *
 * <ul>
 *   <li>An operation is refused if it would cost Consul or Nomad its quorum, would restart an agent that has a fault, or if another one is
 *       unfinished. It then throws an {@link EnvironmentUnusableException}, and has changed nothing. {@link #forced} overrules this.
 *   <li>From its first change to its last, it is recorded in the cluster's folder. So all processes see it as {@link #unfinished} if it
 *       fails or is killed, until it is run again.
 *   <li>It throws a {@link NotReadyException} if a system that had a leader has none afterwards, unless it was forced.
 * </ul>
 *
 * <p>Run one operation at a time. Example: {@code cluster.operations().forced(() -> NodeChanges.on(cluster).wipe(servers))}.
 */
public final class Operations {

    /** Gossip may take 90 s to forget an address. Then a server needs 10 s for its vote. */
    private static final Duration TO_BE_READY = Duration.ofMinutes(3);

    /** A server that has just come back gets its vote after 10 s, at the next of autopilot's checks, which are 10 s apart. */
    private static final Duration FOR_A_VOTE = Duration.ofSeconds(25);

    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final Machines machines;
    private final AgentSystems agentSystems;
    private final Quorums quorums;
    private final Readiness readiness;
    private final Procedure procedure;
    private volatile boolean isForced;

    /** The operation that all others are part of for now. */
    private volatile Optional<UnfinishedOperation> whole = Optional.empty();

    private volatile boolean hasBegun;
    private final List<String> lastingChanges = new CopyOnWriteArrayList<>();

    public Operations(
            Cluster cluster,
            ClusterDirectory directory,
            Machines machines,
            AgentSystems agentSystems,
            Quorums quorums,
            Procedure procedure,
            Readiness readiness) {
        this.cluster = cluster;
        this.directory = directory;
        this.machines = machines;
        this.agentSystems = agentSystems;
        this.quorums = quorums;
        this.readiness = readiness;
        this.procedure = procedure;
    }

    /** The operations that have begun and not ended, oldest first; also one that is running now. */
    public List<UnfinishedOperation> unfinished() {
        return directory.readUnfinished();
    }

    /** The operations that were begun on this object's cluster, such as {@code rotate ca}. No reset undoes them. */
    public List<String> lastingChanges() {
        return List.copyOf(lastingChanges);
    }

    /** For a step that changes the cluster for good, and does not go through {@link #run}. */
    public void noteLastingChange(String words) {
        lastingChanges.add(words);
    }

    /** Runs operations that would be refused otherwise. Each reason is recorded as a warning. */
    public void forced(Runnable operations) {
        boolean before = isForced;
        isForced = true;
        try {
            operations.run();
        } finally {
            isForced = before;
        }
    }

    /**
     * Runs several operations as one: from the first change on, the whole counts as unfinished in place of its parts. Within another call,
     * this only runs them.
     */
    public void asOne(UnfinishedOperation operation, Runnable parts) {
        if (whole.isPresent()) {
            parts.run();
            return;
        }
        for (UnfinishedOperation other : unfinished()) {
            if (!operation.continues(other)) {
                refuse(
                        "An operation on cluster " + cluster.name() + " is unfinished: " + other + ".",
                        "Finish it first: " + other.commandLine(cluster.name()) + ". If that is not possible, delete "
                                + directory.unfinished() + ".");
            }
        }
        whole = Optional.of(operation);
        try {
            parts.run();
            end(operation);
        } finally {
            whole = Optional.empty();
            if (hasBegun) {
                hasBegun = false;
                directory.writeUnfinished(unfinished().stream()
                        .map(UnfinishedOperation::abandoned)
                        .toList());
            }
        }
    }

    /**
     * Runs an operation by the rules of this class.
     *
     * @param checks throw if it is refused; they change nothing
     */
    public void run(UnfinishedOperation operation, Runnable checks, Runnable changes) {
        boolean isPart = whole.isPresent();
        List<AgentSystem> led = new ArrayList<>();
        asOne(operation, () -> {
            checks.run();
            if (!isPart && !isForced) {
                led.addAll(agentSystems.all());
                led.removeAll(leaderless(led));
            }
            noteLastingChange(operation.toString());
            begin();
            changes.run();
            end(operation);
        });
        requireLeaders(led);
    }

    private void begin() {
        if (hasBegun) {
            return;
        }
        UnfinishedOperation operation = whole.orElseThrow().running(isForced);
        List<UnfinishedOperation> all = new ArrayList<>(without(operation));
        all.add(operation);
        directory.writeUnfinished(all);
        hasBegun = true;
    }

    /** Records that nothing is left to do for the subjects of an operation. */
    public void end(UnfinishedOperation operation) {
        directory.writeUnfinished(without(operation));
    }

    private List<UnfinishedOperation> without(UnfinishedOperation done) {
        return unfinished().stream().flatMap(one -> one.after(done).stream()).toList();
    }

    /**
     * Works like the overload above, but for several nodes at the same time. It is refused only if it would be for one of them alone:
     * whoever restarts most servers at once asks for an election.
     */
    public void restarting(Map<NodeSpec, List<Service>> services, Runnable restart) {
        List<AgentSystem> led = new ArrayList<>();
        for (AgentSystem system : agentSystems.all()) {
            List<NodeSpec> nodes = new ArrayList<>();
            services.forEach((node, restarted) -> {
                if (restarted.contains(system.service()) && node.runs(system.agent())) {
                    nodes.add(node);
                    if (!restarted.contains(Service.CONSUL)) {
                        faultThatBlocks(node, system.agent()).ifPresent(fault -> refuseFor(fault, node, system));
                    }
                }
            });
            requireStartable(system.agent(), nodes);
            requireQuorum(system, nodes.stream().map(List::of).toList(), Absence.RESTART);
            long servers = nodes.stream().filter(system.servers()::contains).count();
            if (servers > 0 && isLed(system)) {
                led.add(system);
            }
            if (servers > 1 && servers * 2 >= system.servers().size()) {
                procedure.warn("%s has no quorum while %d of its %d servers restart."
                        .formatted(
                                system.agent().title(),
                                servers,
                                system.servers().size()));
            }
        }
        restart.run();
        requireLeaders(led);
    }

    /** Checks that the agents on these nodes can be restarted, one after the other. */
    public void requireRestartable(AgentSystem system, List<NodeSpec> nodes) {
        for (NodeSpec node : nodes) {
            faultAgainstRestart(node, system.agent()).ifPresent(fault -> refuseFor(fault, node, system));
        }
        requireStartable(system.agent(), nodes);
        requireQuorum(system, nodes.stream().map(List::of).toList(), Absence.RESTART);
    }

    /**
     * Checks that no other node keeps these agents from starting. A Nomad client that is no server pings all servers first, without a time
     * limit ({@code setServersImpl} in {@code client/client.go} of Nomad 1.6.3).
     */
    public void requireStartable(Agent agent, List<NodeSpec> nodes) {
        if (agent != Agent.NOMAD
                || nodes.stream().noneMatch(node -> node.is(Role.NOMAD_CLIENT) && !node.is(Role.NOMAD_SERVER))) {
            return;
        }
        directory.readFaults().stream()
                .filter(fault -> fault.freezes()
                        && cluster.topology().nomadServers().stream()
                                .anyMatch(server -> !nodes.contains(server) && fault.breaks(server, Service.NOMAD)))
                .findFirst()
                .ifPresent(fault -> refuse(
                        "A Nomad client does not start while a server is frozen, as " + fault.node() + " is by fault "
                                + fault.id() + ".",
                        "Heal it first: nonet heal " + fault.id() + " --name " + cluster.name() + "."));
    }

    /** A fault that the restart of an agent would end, or that keeps the agent from starting. */
    public Optional<RecordedFault> faultAgainstRestart(NodeSpec node, Agent agent) {
        return directory.readFaults().stream()
                .filter(fault -> fault.breaks(node, Service.of(agent)))
                .findFirst()
                .or(() -> faultThatBlocks(node, agent));
    }

    /** A Nomad client starts only once its Consul agent and its Docker engine answer. */
    private Optional<RecordedFault> faultThatBlocks(NodeSpec node, Agent agent) {
        return directory.readFaults().stream()
                .filter(fault -> agent == Agent.NOMAD
                        && node.is(Role.NOMAD_CLIENT)
                        && fault.type().equals("process")
                        && (fault.breaks(node, Service.CONSUL) || fault.breaks(node, Service.DOCKERD)))
                .findFirst();
    }

    private void refuseFor(RecordedFault fault, NodeSpec node, AgentSystem system) {
        refuse(
                "%s on %s cannot be restarted while fault %s is active there: %s."
                        .formatted(
                                system.agent().title(),
                                node.name(),
                                fault.id(),
                                fault.breaks(node, system.service())
                                        ? "that would end the fault"
                                        : "a client starts only once its Consul agent and its Docker engine answer"),
                "Heal it first: nonet heal " + fault.id() + " --name " + cluster.name() + ".");
    }

    /** Checks that both systems can do without these nodes at the same time. */
    public void requireQuorumWithout(List<NodeSpec> nodes, Absence absence) {
        Parallel.forEach(agentSystems.all(), system -> requireQuorum(system, List.of(nodes), absence));
    }

    /** @param turns the nodes that are away together, for each turn */
    private void requireQuorum(AgentSystem system, List<List<NodeSpec>> turns, Absence absence) {
        if (turns.stream().allMatch(turn -> Collections.disjoint(turn, system.servers()))
                || (absence == Absence.RESTART && system.servers().size() < 3)) {
            return;
        }
        Function<Quorum, Optional<String>> loss = quorum -> turns.stream()
                .flatMap(turn -> quorum.lossBy(NodeNames.names(turn), absence).stream())
                .findFirst();
        boolean hasFaults = !directory.activeFaults().isEmpty();
        Quorum now = quorums.of(system);
        Optional<String> found = loss.apply(now);
        // Without a fault to explain it, or after an earlier step, a server may be just about to get its vote.
        if (found.isPresent() && !isForced && (hasBegun || !hasFaults) && !now.isWhole()) {
            found = procedure.lastProblem(forAVote(system), () -> loss.apply(quorums.of(system)), () -> false);
        }
        found.ifPresent(problem -> refuse(
                problem + activeFaults(),
                hasFaults
                        ? "Heal the cluster first: nonet heal --wait --name " + cluster.name() + "."
                        : "Name fewer servers at once, or first heal, replace or remove those that are down. For a lost"
                                + " quorum see docs/operations.md."));
    }

    /** Throws, or only warns if the operation is forced. */
    public void refuse(String problem, String remedy) {
        if (!isForced) {
            throw new EnvironmentUnusableException(problem, remedy + " To go on anyway, add --force.");
        }
        procedure.warn(problem);
    }

    /**
     * Waits until the cluster works as far as its faults allow: each system has a leader, and the servers that reach it have votes.
     *
     * @throws NotReadyException if a system has no leader; a server without a vote is only recorded as a warning
     */
    public void awaitLeaders() {
        requireLeaders(agentSystems.all());
        awaitVotes();
    }

    /** Waits for the votes of the servers that reach their leader. Passes over a system that has no quorum. */
    public void awaitVotes() {
        Parallel.forEach(
                agentSystems.all(),
                system -> procedure
                        .lastProblem(forAVote(system), () -> missingVote(system), () -> false)
                        .ifPresent(procedure::warn));
    }

    private Optional<String> missingVote(AgentSystem system) {
        Quorum quorum = quorums.of(system);
        if (!quorum.holds()) {
            return Optional.empty();
        }
        return system.selfDeclaredLeader()
                .map(leader -> quorum.servers().stream()
                        .filter(server -> quorum.connects(leader.name(), server)
                                && !quorum.voters().contains(server))
                        .findFirst()
                        .map(server -> server + " has no vote in " + quorum.system() + " yet." + activeFaults()))
                .orElse(Optional.of(quorum.system() + " has no leader yet." + activeFaults()));
    }

    private void requireLeaders(List<AgentSystem> systems) {
        if (systems.isEmpty()) {
            return;
        }
        // A server may have to start first.
        Duration limit = stretched(systems.stream()
                .map(system -> system.timers().election())
                .max(Comparator.naturalOrder())
                .orElseThrow()
                .plusSeconds(13));
        requireLeaders(systems, limit);
    }

    private void requireLeaders(List<AgentSystem> systems, Duration limit) {
        procedure
                .lastProblem(
                        limit,
                        () -> leaderless(systems).stream()
                                .map(system -> system.agent().title() + " has no leader.")
                                .reduce((one, other) -> one + " " + other),
                        () -> false)
                .ifPresent(problem -> {
                    throw new NotReadyException(cluster.name(), limit, List.of(problem + activeFaults()));
                });
    }

    private List<AgentSystem> leaderless(List<AgentSystem> systems) {
        Map<AgentSystem, Boolean> isLed = Parallel.byItem(systems, this::isLed);
        isLed.values().removeIf(led -> led);
        return List.copyOf(isLed.keySet());
    }

    /** A leader that was just cut off still calls itself one. A fault may also hide the leader from this host. */
    private boolean isLed(AgentSystem system) {
        if (directory.activeFaults().isEmpty()) {
            return system.selfDeclaredLeader().isPresent();
        }
        return system.isLeaderKnown() && quorums.lasts(system);
    }

    private Duration forAVote(AgentSystem system) {
        return stretched(FOR_A_VOTE).plus(system.timers().slack());
    }

    private Duration stretched(Duration limit) {
        return machines.all().get(0).hostSpeed().stretch(limit);
    }

    private String activeFaults() {
        List<String> ids = directory.activeFaults();
        return ids.isEmpty()
                ? ""
                : " Active faults: " + String.join(", ", ids) + "; see nonet faults --name " + cluster.name() + ".";
    }

    /**
     * Returns what waits until the cluster is as ready as now. If agents are missing now, or there is no leader, that waits only for the votes
     * of the servers that work.
     */
    public Runnable recovery() {
        boolean isWhole = directory.activeFaults().isEmpty()
                && agentSystems.all().stream()
                        .allMatch(system -> system.selfDeclaredLeader().isPresent()
                                && !Parallel.map(system.agents(), system::answers)
                                        .contains(false));
        if (!isWhole) {
            return this::awaitVotes;
        }
        ReadinessCheck asBefore = readiness.check().despiteLastingProblems();
        return () -> procedure.step("wait until the cluster is ready", () -> asBefore.heal(TO_BE_READY));
    }
}
