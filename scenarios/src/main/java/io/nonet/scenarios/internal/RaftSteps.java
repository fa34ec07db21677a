package io.nonet.scenarios.internal;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.client.MemberStatus;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.internal.Notes;
import io.nonet.operator.Operator;
import io.nonet.scenarios.internal.WriteTraffic.Writer;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Steps and checks that scenarios share about the servers of Consul or Nomad, which elect a leader by Raft. */
public record RaftSteps(RunningCluster cluster, Story story, AgentSystem system) implements ClusterStory {
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);
    /** The time allowed for writes that should all succeed, even on a busy machine. */
    public static final Duration LONG_CALL_TIMEOUT = Duration.ofSeconds(10);

    /** The time allowed for a restarted server to read its log and to catch up with the leader. */
    public static final Duration RESTARTS_WITHIN = Duration.ofMinutes(1);

    /** The precision of the measured time of an election. */
    public static final Duration PRECISION = Duration.ofMillis(25);

    private static final int ENOUGH_WRITES = 20;
    /** The number of attempts that is enough for each server that is cut off. An attempt ends with a refusal or a timeout. */
    private static final int ENOUGH_ATTEMPTS = 5;

    public static RaftSteps consul(RunningCluster cluster, Story story) {
        return new RaftSteps(cluster, story, cluster.systems().consul());
    }

    public static RaftSteps nomad(RunningCluster cluster, Story story) {
        return new RaftSteps(cluster, story, cluster.systems().nomad());
    }

    /** Finds the leader that all servers agree on, as a step. */
    public NodeSpec leader() {
        // Read now, so that no measurement during a fault has to ask the agents.
        var _ = system.timers();
        return leader(system.agent());
    }

    public List<NodeSpec> serversLeaderFirst() {
        NodeSpec leader = leader();
        return Stream.concat(Stream.of(leader), without(leader, system.servers()).stream())
                .toList();
    }

    /**
     * Restarts all servers one by one, the leader last.
     *
     * @param restart gets the next server and the current leader
     */
    public void leaderLast(BiConsumer<NodeSpec, NodeSpec> restart) {
        List<NodeSpec> left = new ArrayList<>(system.servers());
        while (!left.isEmpty()) {
            NodeSpec leader = leader();
            NodeSpec next = without(leader, left).stream().findFirst().orElse(leader);
            restart.accept(next, leader);
            left.remove(next);
        }
    }

    /**
     * Waits until a restarted server has applied its log up to this index.
     *
     * <p>Autopilot checks only every few seconds, so its first report may be from before the restart. Neither the report nor this index
     * proves that the server's state is up to date: Raft counts an entry as applied when it passes it on.
     */
    public void awaitCaughtUp(NodeSpec server, long index) {
        step(
                "wait until " + server.name() + " has caught up",
                await(
                        server.name() + " caught up",
                        RESTARTS_WITHIN.plus(system.timers().slack())),
                () -> assertThat(system.raft(server).appliedIndex()).isGreaterThanOrEqualTo(index));
    }

    /** Records the leader on the timeline, from which the report draws its lane of leaders. Returns its term. */
    public long recordLeader(NodeSpec leader) {
        long term =
                log(leader).termAsLeader().orElseGet(() -> system.raft(leader).term());
        cluster.timeline()
                .record(new LeaderChanged(
                        system.name(), Optional.of(leader.name()), Optional.of(term), Optional.empty()));
        if (system.agent() == Agent.CONSUL
                && cluster.timeline().snapshot().leaders(system.name()).stream()
                        .anyMatch(earlier -> !earlier.observation().term().equals(Optional.of(term)))) {
            KnownDifference.CONSUL_MULTIPLIER.noteOn(cluster.timeline());
        }
        return term;
    }

    public int raftMultiplier() {
        return system.timers().raftMultiplier();
    }

    /** Returns the time limit for what needs an election or two, but no gossip. */
    public Duration soon() {
        return SOON.multipliedBy(raftMultiplier());
    }

    /** Returns the time limit for a server that was away, and that autopilot may have removed, to get the leader's log. */
    private Duration toCatchUp() {
        return Duration.ofSeconds((long) ElectionBound.rejoin(raftMultiplier()).limit())
                .plus(system.timers().retryInterval());
    }

    /** The longest time from the leader's death to a new leader, in this cluster. */
    public Bound electionTime() {
        return ElectionBound.electionTime(raftMultiplier());
    }

    /** Causes one fault as a step. Its proof is left for later, since that can take longer than an election. */
    public Injection cause(String description, Function<Operator, Injections> fault) {
        return step(description, () -> fault.apply(operator().withoutWaiting()))
                .each()
                .get(0);
    }

    /**
     * Writes through some servers during a fault, and checks afterwards that all servers have the same data.
     *
     * @param duringFault the checks during the fault; it must stop the writes and heal the fault
     */
    public void writeDuring(
            List<NodeSpec> servers, String description, Fault fault, BiConsumer<Injection, WriteTraffic> duringFault) {
        writeDuring(servers, () -> inject(description, fault), duringFault);
    }

    /** Works like the overload above, but for a fault that is injected in another way. */
    public void writeDuring(
            List<NodeSpec> servers, Supplier<Injection> fault, BiConsumer<Injection, WriteTraffic> duringFault) {
        try (var traffic = writeThrough(servers, LONG_CALL_TIMEOUT)) {
            awaitWrites("before the fault", traffic, 0);
            try (var injection = fault.get()) {
                duringFault.accept(injection, traffic);
            }
            awaitReady();
            checkNoWriteLost(traffic);
        }
    }

    /**
     * Breaks the leader's network. The other servers elect a new leader in time, and the old one acknowledges no more writes. Once the
     * network is healed, the old leader is a follower, and all servers have the same data.
     */
    public void checkLeaderIsReplaced(String description, Function<NodeSpec, NetworkFault> fault) {
        checkLeaderIsReplaced(description, fault, electionTime(), oldLeader -> {});
    }

    /**
     * Works like the overload above, but with another bound, or more checks.
     *
     * @param election the longest time that the election may take
     * @param duringFault further checks, given the old leader, once there is a new one
     */
    public void checkLeaderIsReplaced(
            String description,
            Function<NodeSpec, NetworkFault> fault,
            Bound election,
            Consumer<NodeSpec> duringFault) {
        NodeSpec leader = leader();
        long term = recordLeader(leader);
        List<NodeSpec> others = without(leader, system.servers());
        try (var traffic = writeThrough(others, CALL_TIMEOUT)) {
            awaitWrites("before the fault", traffic, 0);
            // Clients write to the old leader from the start of the fault, while it still believes that it leads.
            try (var cut = inject(description, fault.apply(leader));
                    var toOldLeader = writeToIsolated(List.of(leader))) {
                long elected = awaitElection("wait until the majority elects a leader", others, term, cut, election);
                premise("the fault took effect", cut::awaitEffect);
                checkNothingAcknowledged(List.of(leader), toOldLeader);
                awaitWrites("by the majority", traffic, elected);
                measureWriteOutage(traffic, cut, election);
                duringFault.accept(leader);
                healNetwork(cut);
            }
            checkBecameFollower(leader);
            step("stop the writes", traffic::close);
            awaitReady();
            checkNoWriteLost(traffic);
        }
    }

    /**
     * Cuts a minority off from the leader, but not from all of its followers. The leader stays, and the minority's candidates lose their
     * elections until they return, which makes the leader step down unless they hold pre-votes.
     *
     * <p>By {@code raft.go} of HashiCorp's Raft v1.3.11: {@code checkLeaderLease} keeps a leader in office while a majority answers,
     * counting itself. A follower that knows a leader refuses its vote without looking at the candidate's term ({@code requestVote}), so
     * the minority's rising terms do not spread. They do once the minority hears the leader again: its answer to {@code
     * AppendEntries} has the later term, and the leader steps down ({@code handleStaleTerm}). With pre-vote their terms do not rise.
     *
     * @param majority the leader first, then the servers that are still connected to it both ways
     */
    public void checkLeaderStays(String description, Partition partition, List<NodeSpec> majority) {
        NodeSpec leader = majority.get(0);
        List<NodeSpec> minority = system.servers().stream()
                .filter(server -> !majority.contains(server))
                .toList();
        long term = recordLeader(leader);
        writeDuring(majority, description, NetworkFault.drop(partition), (cut, traffic) -> {
            premise("the fault took effect", cut::awaitEffect);
            // Not each of them: a server that keeps voting for another one never stands itself.
            premise(
                    "the minority stood for election",
                    await("two elections of " + listed(minority), soon()),
                    () -> assertThat(minority)
                            .as("twice a candidate")
                            .anyMatch(server -> log(server).holdsPreVotes(term).isPresent()));
            checkNothingAcknowledged(minority);
            awaitWrites("by the majority", traffic, now());
            checkSameLeaderOfUncutMajority(leader, term, majority);
            checkNoLeader(minority);
            checkNoWriteFailed(traffic, cut);
            boolean keptTheirTerm = minority.stream()
                    .filter(server -> log(server).holdsPreVotes(term).isPresent())
                    .allMatch(server -> holdsPreVotes(server, term));
            NodeSpec afterwards = healNetwork(cut);
            if (keptTheirTerm) {
                check("with pre-vote the return of the minority caused no election", () -> {
                    assertThat(afterwards).as("leader").isEqualTo(leader);
                    assertThat(recordLeader(afterwards)).as("Raft term").isEqualTo(term);
                });
            } else {
                checkLaterTerm("the return of the minority caused an election", afterwards, term);
            }
        });
    }

    /** Writes through all servers for a while, and returns the stopped traffic. */
    public WriteTraffic writeForAWhile(String when) {
        long start = now();
        WriteTraffic traffic = writeThrough(system.servers(), CALL_TIMEOUT);
        try (traffic) {
            awaitWrites(when, traffic, start);
        }
        return traffic;
    }

    /** Starts to write through two agents on other nodes, in client mode if there are any: those are last in the list. */
    public WriteTraffic writeThroughOthers(NodeSpec node) {
        List<NodeSpec> agents = without(node, system.agents());
        return writeThrough(agents.subList(Math.max(0, agents.size() - 2), agents.size()), CALL_TIMEOUT);
    }

    /** Starts to write through these servers; an agent in client mode would stay with a dead server until it notices. */
    public WriteTraffic writeThrough(List<NodeSpec> servers, Duration callTimeout) {
        return new WriteTraffic(writers(servers, callTimeout), 1, cluster.timeline());
    }

    /** Starts to write to servers that are cut off, with several clients for each, as every call may take its whole timeout. */
    WriteTraffic writeToIsolated(List<NodeSpec> servers) {
        return new WriteTraffic(writers(servers, CALL_TIMEOUT), ENOUGH_ATTEMPTS, cluster.timeline());
    }

    /** By the names of the servers. */
    public Map<String, Writer> writers(List<NodeSpec> servers, Duration callTimeout) {
        return servers.stream()
                .collect(toMap(
                        NodeSpec::name, server -> WriteTraffic.writer(cluster, system.agent(), server, callTimeout)));
    }

    /** Waits for enough acknowledged writes after this moment of the timeline; see {@link Story#enoughSince}. */
    public void awaitWrites(String when, WriteTraffic traffic, long since) {
        story.enoughSince(
                since,
                "at least " + ENOUGH_WRITES + " writes were acknowledged " + when,
                () -> traffic.awaitAcknowledged(since, ENOUGH_WRITES));
    }

    /**
     * Checks that the other servers replace a leader that a fault has stopped, within {@link #electionTime}.
     *
     * @param oldTerm as {@link #recordLeader} returned it before the fault
     * @return when they agreed on the new leader, on the timeline
     */
    public long awaitElection(NodeSpec oldLeader, long oldTerm, Injection fault) {
        List<NodeSpec> others = without(oldLeader, system.servers());
        return awaitElection("wait until the other servers elect a leader", others, oldTerm, fault, electionTime());
    }

    /**
     * Checks that these servers elect one of them in time, in a later term than the old leader's. Waits for twice the bound, so that an
     * election that took too long is measured, too.
     *
     * @return when they agreed on the new leader, on the timeline
     */
    private long awaitElection(String step, List<NodeSpec> others, long oldTerm, Injection fault, Bound bound) {
        NodeSpec newLeader = step(
                step,
                () -> await("a leader that " + listed(others) + " agree on", bound.twice())
                        .pollInterval(PRECISION)
                        .until(() -> system.leader(others), others::contains));
        long elected = now();
        measure("election-time", Duration.ofNanos(elected - fault.orderedAt()), bound);
        // At once, because it records the new leader, and the caller's next step can take seconds.
        checkLaterTerm("the new leader has a later term", newLeader, oldTerm);
        return elected;
    }

    public NodeSpec awaitAgreedLeader(Bound bound) {
        return step(
                "wait until all servers agree on a leader",
                () -> await("a leader that all servers agree on", bound.twice())
                        .pollInterval(PRECISION)
                        .until(system::leader, leader -> true));
    }

    public void measureWriteOutage(WriteTraffic traffic, Injection fault, Bound election) {
        measure(
                "write-outage",
                traffic.longestGapAfter(fault.orderedAt()),
                ElectionBound.writeOutage(election, CALL_TIMEOUT));
    }

    public void checkLaterTerm(String check, NodeSpec leader, long term) {
        check(check, () -> assertThat(recordLeader(leader)).isGreaterThan(term));
    }

    public void checkSameLeader(NodeSpec leader, long term, List<NodeSpec> servers) {
        check("the same server still leads, in the same term", () -> {
            assertThat(system.leader(servers)).as("leader").isEqualTo(leader);
            assertThat(system.raft(leader).term()).as("Raft term").isEqualTo(term);
        });
    }

    /**
     * Makes the check of the leader for a fault that spares the leader's links to a bare majority. The leader steps down if one of these
     * servers is silent for its lease, which is 500 ms times the multiplier. Such a run says nothing about the fault.
     */
    public void checkSameLeaderOfUncutMajority(NodeSpec leader, long term, List<NodeSpec> majority) {
        premise("the majority stayed in contact", () -> {
            if (log(leader).lostItsMajority(term)) {
                throw new AssertionError(leader.name() + " stepped down, since a server that was not cut off did not"
                        + " answer it in time. This can happen on a host that is too busy.");
            }
        });
        checkSameLeader(leader, term, majority);
    }

    public void checkBecameFollower(NodeSpec oldLeader) {
        check("the old leader became a follower", await(oldLeader.name() + " is a follower", toCatchUp()), () -> {
            assertThat(system.leader()).as("leader").isNotEqualTo(oldLeader);
            assertThat(system.raft(oldLeader).state())
                    .as("Raft state of %s", oldLeader.name())
                    .isEqualTo("Follower");
        });
    }

    /** Checks that none of these servers leads. An old leader takes a while to step down. */
    public void checkNoLeader(List<NodeSpec> servers) {
        premise(
                "the servers log their state in Raft",
                await("a state in each log", soon()),
                () -> assertThat(servers)
                        .as("servers whose log_level is at most INFO")
                        .allMatch(server -> log(server).lastState().isPresent()));
        check(
                "none of " + listed(servers) + " leads",
                Safety.within(
                        await("no leader among " + listed(servers), soon()),
                        () -> assertThat(servers)
                                .extracting(server -> log(server).lastState())
                                .isSubsetOf(Optional.of("follower"), Optional.of("candidate"))));
    }

    private RaftLog log(NodeSpec server) {
        return RaftLog.of(cluster.machines(), system, server);
    }

    /** Whether a server that is cut off holds pre-votes. It goes by the log, since Consul's configuration can turn them off. */
    private boolean holdsPreVotes(NodeSpec server, long term) {
        boolean seen = log(server).holdsPreVotes(term).orElseThrow();
        if (seen != VersionFacts.preVote(system.agent()).holdsOn(cluster.topology(), server)) {
            Notes.incident(
                    cluster.timeline(),
                    system.agent().title() + " "
                            + cluster.topology().versions(server).of(system.agent()) + (seen ? " holds" : " holds no")
                            + " pre-votes, unlike what Nonet knows of that version.");
        }
        return seen;
    }

    /** Writes to servers that are cut off, and checks that they acknowledge nothing. */
    public void checkNothingAcknowledged(List<NodeSpec> isolated) {
        checkNothingAcknowledged(isolated, writeToIsolated(isolated));
    }

    /**
     * Waits for some more writes to servers that are cut off, stops the writes, and checks that none was ever acknowledged.
     *
     * @param traffic must have started after the cut, as a server may still acknowledge writes that it got before
     */
    public void checkNothingAcknowledged(List<NodeSpec> isolated, WriteTraffic traffic) {
        try (traffic) {
            int enough = traffic.attempts() + ENOUGH_ATTEMPTS * isolated.size();
            premise("clients kept trying to write to " + listed(isolated), () -> traffic.awaitAttempts(enough));
        }
        check(
                listed(isolated) + " acknowledged no write",
                () -> assertThat(traffic.acknowledged())
                        .as("acknowledged writes that can be lost, since no majority has them")
                        .isEmpty());
    }

    /** Stops the writes, and checks that every one was acknowledged. */
    public void checkNoWriteFailed(WriteTraffic traffic, Injection fault) {
        step("stop the writes", traffic::close);
        measure("longest-write-gap", traffic.longestGapAfter(fault.orderedAt()).toNanos() / 1e9, "s");
        check(
                "no write failed",
                TimingError.unless(() -> assertThat(traffic.attempts())
                        .as("writes sent, expected as many as were acknowledged")
                        .isEqualTo(traffic.acknowledged().size())));
    }

    /**
     * Heals a network fault, waits until all servers agree on a leader by themselves, and returns it. A server that gossip keeps showing as
     * leaving never gets back into Raft by itself. Then there is no figure, but a warning and a repair.
     */
    public NodeSpec healNetwork(Injection fault) {
        Bound bound = ElectionBound.rejoin(raftMultiplier());
        long healing = now();
        step("heal the network", fault::heal);
        step("wait until all links work again", fault::awaitHealed);
        AtomicLong leavingSince = new AtomicLong(Long.MAX_VALUE);
        Optional<NodeSpec> agreed = step(
                "wait until all servers agree on a leader",
                () -> await("a leader that all servers agree on", bound.twice())
                        .until(
                                () -> {
                                    if (showsAServerAsLeaving()) {
                                        leavingSince.accumulateAndGet(now(), Math::min);
                                    } else {
                                        leavingSince.set(Long.MAX_VALUE);
                                    }
                                    return now() - leavingSince.get() > AgentTimers.LONGEST_LEAVE.toNanos()
                                            ? Optional.<NodeSpec>empty()
                                            : Optional.of(system.leader());
                                },
                                any -> true));
        if (agreed.isEmpty()) {
            awaitReady();
            return leader();
        }
        measure("time-to-leader-after-heal", since(healing), bound);
        return agreed.get();
    }

    private boolean showsAServerAsLeaving() {
        return system.members(system.majorityLeader()).stream()
                .anyMatch(member -> member.status() == MemberStatus.LEAVING
                        && names(system.servers()).contains(member.name()));
    }

    /** Checks that every server has all acknowledged writes of this traffic, and that all servers have the same data. */
    public void checkNoWriteLost(WriteTraffic... stopped) {
        Map<String, String> acknowledged = new HashMap<>();
        Stream.of(stopped).map(WriteTraffic::acknowledged).forEach(acknowledged::putAll);
        measure("acknowledged-writes", acknowledged.size(), "writes");
        // The first data counts, even if writes are missing. Only calls that fail are repeated: healing closes the
        // connections over which servers forward calls, and Nomad then answers "stream closed".
        check("every acknowledged write is there", () -> {
            var written = await("a consistent read", soon())
                    .until(() -> WriteTraffic.readAll(cluster, system.agent()), answer -> true);
            requireAll(acknowledged, written);
        });
        Duration toCatchUp = toCatchUp();
        check("all servers caught up to the same Raft index", this::awaitSameIndex);
        for (NodeSpec server : system.servers()) {
            // Raft counts an entry as applied when it passes it on; the server's state changes a little later.
            check(
                    server.name() + " has every acknowledged write",
                    Safety.within(
                            await(server.name() + " has applied its log", toCatchUp),
                            () -> requireAll(acknowledged, readFrom(server))));
        }
        check(
                "all servers have the same data",
                Safety.within(
                        await("the same data on all servers", toCatchUp),
                        () -> assertThat(Set.copyOf(system.servers().stream()
                                        .map(this::readFrom)
                                        .toList()))
                                .as("different data sets on the servers")
                                .hasSize(1)));
    }

    private Map<String, String> readFrom(NodeSpec server) {
        return WriteTraffic.readAllFrom(cluster, system.agent(), server);
    }

    private static void requireAll(Map<String, String> acknowledged, Map<String, String> found) {
        Map<String, String> missing = new HashMap<>(acknowledged);
        missing.entrySet().removeAll(found.entrySet());
        assertThat(missing).as("acknowledged writes that are missing").isEmpty();
    }

    private void awaitSameIndex() {
        long written = system.servers().stream()
                .mapToLong(server -> system.raft(server).lastLogIndex())
                .max()
                .orElseThrow();
        await("the same Raft index on all servers", toCatchUp()).untilAsserted(() -> {
            Map<String, Long> applied = system.servers().stream()
                    .collect(toMap(NodeSpec::name, server -> system.raft(server).appliedIndex()));
            assertThat(Set.copyOf(applied.values())).as("%s", applied).hasSize(1);
            assertThat(applied.values()).allMatch(index -> index >= written, "at least " + written);
        });
    }

    public static String listed(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).collect(joining(", "));
    }
}
