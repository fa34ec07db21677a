package io.nonet.cluster.internal.running;

import static java.util.stream.Collectors.toCollection;

import io.nonet.client.ApiException;
import io.nonet.client.AutopilotHealth;
import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.RaftServer;
import io.nonet.client.ServerHealth;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.Observation;
import io.nonet.observe.internal.Repair;
import io.nonet.observe.internal.WaitNotice;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/**
 * Checks whether a cluster is ready. All of this must hold at the same time, the parts about Consul only if it has that:
 *
 * <ul>
 *   <li>every agent answers and names the same leader;
 *   <li>every Consul agent sees exactly the cluster's nodes alive;
 *   <li>in Consul and Nomad, all servers are healthy by autopilot's rules, and voters. A server that was cut off may have no vote for 10 s
 *       after its return; if another one fails then, the quorum is lost. Autopilot checks only every 2 s, so this asks the servers that
 *       it found unhealthy again, and the leader for its voters;
 *   <li>a write to Consul's key/value store and a consistent read of it succeed;
 *   <li>every Nomad client is ready, eligible and has all its drivers healthy. Its earlier registrations, if any, are down;
 *   <li>the servers know that each client has found Consul, unless the user's own files keep it from that;
 *   <li>Consul's catalog lists every Nomad server and client;
 *   <li>with Connect, the mesh has its certificate authority;
 *   <li>with Vault, that is unsealed and admits Nomad, and every client has found it.
 * </ul>
 *
 * <p>While agents run the user's files verbatim, those decide what is in the catalog, and an agent that refuses a call for its rights or its limits counts as working.
 */
public final class ReadinessCheck {
    /** Two rounds of Consul's gossip, which takes place every 200 ms. Agents that then still miss a member join again. */
    private static final Duration GOSSIP_WAIT = Duration.ofMillis(400);
    /** All agents know of a join after ten rounds of gossip. A round takes 200 ms in Consul and up to 500 ms in Nomad. */
    private static final Duration JOIN_WAIT = Duration.ofSeconds(5);
    /** Gossip reconnects, the leader adds a server again, there is an election, and the server gets its vote. */
    private static final Duration UNAIDED =
            AgentTimers.RECONNECT_INTERVAL.plus(AgentTimers.RECONCILE_INTERVAL).plusSeconds(40);

    /** The shortest time between two records in the run file of what a wait is for. */
    private static final Duration RECORD_INTERVAL = Duration.ofSeconds(1);

    /** About the processor's time for one, which is more than a call to a nearby agent takes. */
    private static final Duration TLS_HANDSHAKE = Duration.ofMillis(20);

    private final Cluster cluster;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final AgentReports reports;
    private final AgentSystems agentSystems;
    private final Procedure procedure;
    private final ClusterVault clusterVault;
    private final List<AgentSystem> systems;
    /** A stage is checked once the one before it holds: without leaders, the other checks would all fail. Cheap checks come first. */
    private final List<List<ReadyCondition>> stages;

    private final Predicate<String> isTolerated;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private volatile List<String> lastProblems = List.of("no check has run yet");
    private volatile List<String> recordedProblems = List.of();
    private volatile long recordedAt;

    ReadinessCheck(
            Cluster cluster,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            AgentReports reports,
            AgentSystems agentSystems,
            Procedure procedure,
            ClusterVault clusterVault,
            Predicate<String> isTolerated) {
        this.cluster = cluster;
        this.machines = machines;
        this.outages = outages;
        this.credentials = credentials;
        this.reports = reports;
        this.agentSystems = agentSystems;
        this.procedure = procedure;
        this.clusterVault = clusterVault;
        this.isTolerated = isTolerated;
        this.systems = agentSystems.all();
        List<ReadyCondition> leaders = new ArrayList<>();
        List<ReadyCondition> rest = new ArrayList<>();
        for (AgentSystem system : systems) {
            if (credentials.hasVerbatimFiles()) {
                leaders.add(() -> leaderProblems(system, system.servers()));
                system.agents().forEach(node -> leaders.add(() -> reachProblems(system, node)));
            } else {
                leaders.add(() -> leaderProblems(system, system.agents()));
            }
            // Nomad's come first: they take longest to hold, and Consul's include a write.
            rest.addAll(0, system.control().conditions());
            if (system.agent() == Agent.CONSUL) {
                rest.addFirst(new AllMembersAlive(system));
            }
            rest.add(0, () -> autopilotProblems(system));
        }
        if (cluster.topology().vault()) {
            rest.add(() -> clusterVault.problems());
        }
        this.stages = List.of(leaders, rest);
        this.recordedAt = cluster.timeline().nanos();
    }

    /** Each agent of a system sees exactly its members alive. */
    record AllMembersAlive(AgentSystem system) implements ReadyCondition {
        @Override
        public List<String> problems() {
            return gossipProblems(system);
        }
    }

    /**
     * Runs all checks once. Returns those that fail, each with the value seen; empty if the cluster is ready.
     *
     * @throws io.nonet.client.UnexpectedAnswerException if an answer lacks fields that a check needs; the waits then end at once, too
     */
    public List<String> problems() {
        return messages(firstFailing(stages));
    }

    /** Returns these checks, except that a client may be drained or ineligible. That is recorded as a warning. */
    public ReadinessCheck despiteDrains() {
        return new ReadinessCheck(
                cluster,
                machines,
                outages,
                credentials,
                reports,
                agentSystems,
                procedure,
                clusterVault,
                NomadControl::isOfDrain);
    }

    /** Like {@link #despiteDrains}, and Consul's catalog may also be behind. For a cluster whose reset will restore that. */
    public ReadinessCheck despiteDrainsAndCatalog() {
        return new ReadinessCheck(
                cluster,
                machines,
                outages,
                credentials,
                reports,
                agentSystems,
                procedure,
                clusterVault,
                problem -> NomadControl.isOfDrain(problem) || NomadControl.isOfCatalog(problem));
    }

    /** Returns these checks, except that what is wrong now and does not pass within 15 s may stay so. That is recorded as a warning. */
    public ReadinessCheck despiteLastingProblems() {
        List<ReadyCondition> all = stages.stream().flatMap(List::stream).toList();
        Set<String> lasting = ConcurrentHashMap.newKeySet();
        lasting.addAll(messages(failing(all)));
        procedure.lastProblem(
                Duration.ofSeconds(15),
                () -> {
                    if (!lasting.isEmpty()) {
                        lasting.retainAll(messages(failing(all)));
                    }
                    return lasting.stream().findAny();
                },
                () -> lasting.stream().allMatch(NomadControl::isOfDrain));
        return new ReadinessCheck(
                cluster,
                machines,
                outages,
                credentials,
                reports,
                agentSystems,
                procedure,
                clusterVault,
                problem -> lasting.contains(problem) || NomadControl.isOfDrain(problem));
    }

    /**
     * Waits until the cluster is ready.
     *
     * @throws NotReadyException if it is not ready within the limit; has the checks that failed
     */
    public void await(Duration limit) {
        await(limit, stages, () -> {});
    }

    /**
     * Waits for as long as the agents' timers may need to make the cluster ready again after a failure, and repairs nothing.
     *
     * @return what is still wrong then; empty if the cluster has healed by itself
     */
    public List<String> awaitUnaided() {
        try {
            awaitWithSlack(UNAIDED, () -> {});
            return List.of();
        } catch (NotReadyException e) {
            return lastProblems;
        }
    }

    /**
     * Waits until the cluster is ready again after a failure. Makes agents that have lost each other join again, as an operator would:
     * gossip alone does this late or not at all. The run records that as a repair, so before a check or a figure use {@link #heal}.
     *
     * @param limit for the timers of the default cluster; agents with slower ones get as much more as these may take. If only
     *     Consul's catalog is behind by then, the agents get two more minutes to sync it
     * @throws NotReadyException if it is not ready within the limit; has the checks that failed
     */
    public void recover(Duration limit) {
        recover(limit, Duration.ZERO);
    }

    /**
     * Waits until the cluster is ready again, but leaves it to itself for half of the limit. Nonet repairs it sooner only where waiting is known
     * to be of no use: all else works, but gossip keeps showing a member as leaving, or {@code drain_on_shutdown} has left a client ineligible.
     * It warns when it helps. After {@link Cluster#disableRepair} it never repairs, and gives up early on what is {@link #halted} or ineligible.
     *
     * @param limit at least two minutes, since gossip calls a lost member only every 30 s
     * @return how long the cluster took by itself; empty if it was repaired
     */
    public Optional<Duration> heal(Duration limit) {
        long start = cluster.timeline().nanos();
        recover(limit, limit.dividedBy(2));
        return Repair.wasPerformedSince(cluster.timeline(), start)
                ? Optional.empty()
                : Optional.of(cluster.timeline().since(start));
    }

    private void recover(Duration limit, Duration gracePeriod) {
        RecoveryRepair repair =
                new RecoveryRepair(cluster, reports, agentSystems, procedure, gracePeriod, this::isReadyButForGossip);
        long start = cluster.timeline().nanos();
        List<String> hopeless = new ArrayList<>();
        awaitWithSlack(limit, every(JOIN_WAIT, Duration.ZERO, () -> {
            repair.run();
            List<String> now = Repair.isDisabled(cluster.timeline()) ? needingRepair() : List.of();
            // Twice in a row, since another process may be in the middle of a restart.
            if (!now.isEmpty() && now.equals(hopeless)) {
                throw new NotReadyException(cluster.name(), cluster.timeline().since(start), now);
            }
            hopeless.clear();
            hopeless.addAll(now);
        }));
        if (hasWarned.get()) {
            // The wait has passed over a problem, which may be such a client.
            repair.endShutdownDrains();
        }
    }

    private boolean isReadyButForGossip() {
        return firstFailing(stages).keySet().stream().allMatch(AllMembersAlive.class::isInstance);
    }

    /** Whether running agents have lost each other in gossip, which the joins of {@link #recover} put right. */
    public boolean needsJoin() {
        return systems.stream().map(Gossip::of).anyMatch(Gossip::needsJoin);
    }

    /** The problems that no wait ends. */
    private List<String> needingRepair() {
        return lastProblems.stream().allMatch(NomadControl::isOfDrain) ? lastProblems : halted();
    }

    /** The machines and services that stay off, down or frozen until somebody starts them, such as {@code consul-0/consul is down}. */
    public List<String> halted() {
        return Parallel.map(machines.all(), machine -> outages.halted(machine)).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** The timers are read only at the limit: most waits end before, and at their start the agents may be down. */
    private void awaitWithSlack(Duration limit, Runnable repair) {
        long start = System.nanoTime();
        try {
            await(limit, stages, repair);
        } catch (NotReadyException e) {
            if (System.nanoTime() - start < limit.toNanos()) {
                // It was hopeless.
                throw e;
            }
            // A server that autopilot has removed loses its node's services. A return alone starts no sync, which would
            // restore them.
            boolean awaitsSync = lastProblems.stream().allMatch(NomadControl::isOfCatalog);
            Duration longer = agentSystems.withSlack(awaitsSync ? limit.plus(AgentTimers.FULL_SYNC) : limit);
            if (longer.minus(limit).toSeconds() == 0) {
                throw e;
            }
            await(limit, longer, stages, repair);
        }
    }

    /**
     * Waits until all Consul agents see each other. Agents pass on the news of a new member only a few times. An agent that missed it,
     * because several joined at once or a datagram was lost, learns of it with the next full exchange, which takes place every 30 s.
     * Joining again is such an exchange, so this makes agents join again.
     *
     * @throws NotReadyException if it takes longer than the limit
     */
    public void awaitGossip(Duration limit) {
        if (!cluster.topology().hasConsul()) {
            return;
        }
        AgentSystem consul = agentSystems.consul();
        List<ReadyCondition> gossip = List.of(new AllMembersAlive(consul));
        await(
                limit,
                List.of(gossip),
                every(GOSSIP_WAIT, GOSSIP_WAIT, () -> Gossip.of(consul).rejoin()));
    }

    /** A task that, however often it is called, runs at most once per interval and not before the delay has passed. */
    private static Runnable every(Duration interval, Duration delay, Runnable task) {
        long[] next = {System.nanoTime() + delay.toNanos()};
        return () -> {
            if (System.nanoTime() - next[0] >= 0) {
                task.run();
                next[0] = System.nanoTime() + interval.toNanos();
            }
        };
    }

    /** @param repair called after each check that failed */
    private void await(Duration limit, List<List<ReadyCondition>> wanted, Runnable repair) {
        await(Duration.ZERO, limit, wanted, repair);
    }

    private void await(Duration spent, Duration limit, List<List<ReadyCondition>> wanted, Runnable repair) {
        Map<ReadyCondition, List<String>> failing = new LinkedHashMap<>();

        WaitNotice notice = new WaitNotice(cluster.timeline(), limit.minus(spent));
        try {
            Waiting.await("cluster " + cluster.name() + " is ready")
                    .atMost(limit.minus(spent))
                    .until(() -> {
                        // First only the conditions that failed last time. Once they hold, all are checked together.
                        Map<ReadyCondition, List<String>> stillFailing = failing(List.copyOf(failing.keySet()));
                        failing.clear();
                        failing.putAll(stillFailing.isEmpty() ? firstFailing(wanted) : stillFailing);
                        lastProblems = messages(failing);
                        recordWait();
                        if (!failing.isEmpty()) {
                            notice.update(awaited());
                            repair.run();
                        }
                        return failing.isEmpty();
                    });
        } catch (ConditionTimeoutException e) {
            throw new NotReadyException(cluster.name(), limit, lastProblems);
        } catch (TerminalFailureException e) {
            throw new TerminalFailureException(
                    e.getMessage() + (lastProblems.isEmpty() ? "" : ": " + String.join("; ", lastProblems)));
        }
    }

    /** The failing conditions of the first stage that has any. */
    private Map<ReadyCondition, List<String>> firstFailing(List<List<ReadyCondition>> stages) {
        return stages.stream()
                .map(this::failing)
                .filter(failing -> !failing.isEmpty())
                .findFirst()
                .orElse(Map.of());
    }

    /** The conditions that do not hold, each with its problems. */
    private Map<ReadyCondition, List<String>> failing(Collection<ReadyCondition> conditions) {
        Map<ReadyCondition, List<String>> failing = new LinkedHashMap<>();
        if (machines.longestRoundTrip().compareTo(TLS_HANDSHAKE) > 0) {
            failing.putAll(Parallel.byItem(List.copyOf(conditions), this::problemsOf));
        } else {
            // Calls to one agent then share a connection.
            conditions.forEach(condition -> failing.put(condition, problemsOf(condition)));
        }
        failing.replaceAll(
                (condition, problems) -> problems.stream().filter(this::counts).toList());
        failing.values().removeIf(List::isEmpty);
        return failing;
    }

    private List<String> problemsOf(ReadyCondition condition) {
        try {
            return condition.problems();
        } catch (NoAgreedLeaderException | ClientException | MachineException e) {
            if (e instanceof ClientException call) {
                call.throwIfIncompleteAnswer();
            }
            return credentials.hasVerbatimFiles() && AgentRefusals.isRefusal(e)
                    ? List.of()
                    : List.of(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> reachProblems(AgentSystem system, NodeSpec node) {
        try {
            return system.leader(node, system.shortLimit(node).multipliedBy(3)).isPresent()
                    ? List.of()
                    : List.of(system.agent().title() + " on " + node.name() + " knows no leader");
        } catch (ClientException e) {
            return AgentRefusals.isRefusal(e)
                    ? List.of()
                    : List.of(system.agent().title() + " on " + node.name() + " does not reach its servers: "
                            + (e instanceof ApiException answer
                                    ? answer.body().strip()
                                    : "the call for the leader got no answer"));
        }
    }

    /**
     * What is wrong with the servers of a system while only some of them have a change. It asks the leader, since the others may not be able to
     * pass a call on to it yet. Their clients may not work until all have it.
     */
    public List<String> problemsOfServers(AgentSystem system) {
        ReadyCondition votes = () -> {
            NodeSpec leader = system.leader();
            AutopilotHealth health = system.agent() == Agent.CONSUL
                    ? cluster.consul(leader).operator().autopilotHealth()
                    : cluster.nomad(leader).operator().autopilotHealth();
            return autopilotProblems(system.agent().title(), system.servers(), health, any -> false);
        };
        return messages(failing(List.of(votes, new AllMembersAlive(system))));
    }

    private boolean counts(String problem) {
        boolean counts = !isTolerated.test(problem);
        if (!counts && !hasWarned.getAndSet(true)) {
            procedure.warn("The cluster counts as ready in spite of this: " + problem);
        }
        return counts;
    }

    private static List<String> messages(Map<ReadyCondition, List<String>> failing) {
        return failing.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** Records the problems in the run file when they have changed, at most once a second. */
    private void recordWait() {
        long now = cluster.timeline().nanos();
        if (!lastProblems.isEmpty()
                && !lastProblems.equals(recordedProblems)
                && now - recordedAt > RECORD_INTERVAL.toNanos()) {
            recordedProblems = lastProblems;
            recordedAt = now;
            lastProblems.forEach(problem -> log(withoutAdvice(problem)));
        }
    }

    private String awaited() {
        int others = lastProblems.size() - 1;
        return withoutAdvice(lastProblems.get(0)) + (others > 0 ? "; and " + others + " more" : "");
    }

    /** Advice for a problem that lasts belongs in the failure at the end of the wait. */
    private static String withoutAdvice(String problem) {
        return problem.replaceFirst("\\. (If this lasts,|Wait until|Run) .*", "");
    }

    private void log(String message) {
        cluster.timeline().record(new Observation.LogLine("nonet", "readiness", message));
    }

    private static List<String> leaderProblems(AgentSystem system, List<NodeSpec> asked) {
        system.leader(asked); // throws an exception if they do not agree
        return List.of();
    }

    private static List<String> autopilotProblems(AgentSystem system) {
        List<String> reported =
                autopilotProblems(system.agent().title(), system.servers(), system.autopilot(), system::hasCaughtUp);
        return reported.isEmpty() ? voteProblems(system) : reported;
    }

    /** The servers that have no vote now. Autopilot's report may still call one a voter that the leader has removed since. */
    private static List<String> voteProblems(AgentSystem system) {
        List<NodeSpec> voters = system.configuration(system.leader()).servers().stream()
                .filter(RaftServer::voter)
                .flatMap(voter -> system.serverAt(voter.address()).stream())
                .toList();
        return lacking(
                        NodeNames.names(system.servers()),
                        NodeNames.names(voters),
                        system.agent().title() + "'s Raft has no vote for ")
                .toList();
    }

    /** @param hasCaughtUp whether a server that autopilot found unhealthy has become healthy since */
    static List<String> autopilotProblems(
            String system, List<NodeSpec> servers, AutopilotHealth health, Predicate<ServerHealth> hasCaughtUp) {
        long voters = health.servers().stream().filter(ServerHealth::voter).count();
        int tolerance = (servers.size() - 1) / 2;
        boolean good = voters == servers.size()
                && (health.healthy()
                        ? health.failureTolerance() == tolerance
                        : health.servers().stream().allMatch(server -> server.healthy() || hasCaughtUp.test(server)));
        if (good) {
            return List.of();
        }
        String named = Stream.of(
                        serversThatAreNot(ServerHealth::voter, health, "has not promoted to voter: "),
                        serversThatAreNot(ServerHealth::healthy, health, "reports as unhealthy: "))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; it "));
        String counted = "has " + voters + " of " + servers.size() + " voters, and a failure tolerance of "
                + health.failureTolerance() + " in place of " + tolerance;
        return List.of(system + "'s autopilot " + (named.isEmpty() ? counted : named));
    }

    /** The names of the servers that are not good, after a prefix; an empty text if all are good. */
    private static String serversThatAreNot(Predicate<ServerHealth> good, AutopilotHealth health, String prefix) {
        List<String> names = health.servers().stream()
                .filter(good.negate())
                .map(ServerHealth::name)
                .sorted()
                .toList();
        return names.isEmpty() ? "" : prefix + String.join(", ", names);
    }

    /** The agents that do not see exactly the cluster's own members alive, in one problem for all that see the same. */
    static List<String> gossipProblems(AgentSystem system) {
        List<NodeSpec> nodes = system.gossiping();
        Set<String> expected = NodeNames.names(nodes);
        Map<Set<String>, List<String>> byView = new LinkedHashMap<>();
        Parallel.byItem(
                        nodes,
                        node -> system.members(node).stream()
                                .filter(system::counts)
                                .map(Member::name)
                                .collect(toCollection(TreeSet::new)))
                .forEach((node, alive) ->
                        byView.computeIfAbsent(alive, view -> new ArrayList<>()).add(node.name()));
        byView.remove(expected);
        // An agent sees at least itself, unless it cannot check the caller's token.
        byView.keySet().removeIf(view -> view.isEmpty() && system.mayRefuse());
        List<String> problems = new ArrayList<>();
        byView.forEach((alive, agents) -> problems.add("In " + system.agent().title() + "'s gossip, "
                + (agents.size() == nodes.size() ? "the agents" : NodeNames.some(agents, "agents")) + " "
                + Stream.concat(
                                lacking(expected, alive, "cannot see "),
                                lacking(alive, expected, "can see strangers to this cluster: "))
                        .collect(Collectors.joining(", and "))));
        return problems;
    }

    /** The names that the others lack, after a prefix; nothing if they have all. */
    private static Stream<String> lacking(Set<String> names, Set<String> others, String prefix) {
        List<String> lacking =
                names.stream().filter(name -> !others.contains(name)).toList();
        return lacking.isEmpty() ? Stream.empty() : Stream.of(prefix + NodeNames.some(lacking, "members"));
    }
}
