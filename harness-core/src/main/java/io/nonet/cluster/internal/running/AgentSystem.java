package io.nonet.cluster.internal.running;

import io.nonet.client.ApiException;
import io.nonet.client.AutopilotHealth;
import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.client.RaftConfiguration;
import io.nonet.client.RaftStatistics;
import io.nonet.client.ServerHealth;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.RecordedFault;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.ClusterSystem;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * All Consul agents of a cluster, or all its Nomad agents. Both find each other by gossip, and their servers elect a leader by Raft.
 * Machines may be missing or off: their agents count as not answering. Thread-safe.
 *
 * <p>Example: {@code cluster.consulSystem().majorityLeader()}.
 */
public class AgentSystem {

    /** The time limit for other API calls. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final AgentReports reports;
    private final Agent agent;
    private final AgentControl control;
    private final SeenLeaders seenLeaders;
    private final BiPredicate<String, NodeSpec> isOutOfReach;

    AgentSystem(
            Cluster cluster,
            ClusterDirectory directory,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            AgentReports reports,
            Agent agent,
            AgentControl control,
            SeenLeaders seenLeaders,
            BiPredicate<String, NodeSpec> isOutOfReach) {
        this.cluster = cluster;
        this.directory = directory;
        this.machines = machines;
        this.outages = outages;
        this.credentials = credentials;
        this.reports = reports;
        this.agent = agent;
        this.control = control;
        this.seenLeaders = seenLeaders;
        this.isOutOfReach = isOutOfReach;
    }

    /**
     * A copy that waits for no agent that is known to be out of reach. In {@link #answers}, the count of votes and the search for leaders and
     * followers, such an agent counts as silent at once.
     *
     * @param isOutOfReach gets the caller, which is the name of a node or {@link Link#HOST}, and the node of the agent. With the name
     *     of that same node it tells whether the agent is down or frozen
     */
    public AgentSystem skipping(BiPredicate<String, NodeSpec> isOutOfReach) {
        return new AgentSystem(
                cluster, directory, machines, outages, credentials, reports, agent, control, seenLeaders, isOutOfReach);
    }

    /** Returns the nodes that are not {@linkplain #skipping skipped} for a caller. */
    public List<NodeSpec> inReachOf(String caller, List<NodeSpec> nodes) {
        return nodes.stream().filter(node -> !isOutOfReach.test(caller, node)).toList();
    }

    private void requireInReach(NodeSpec node) {
        if (isOutOfReach.test(Link.HOST, node)) {
            throw new MachineException(node.name(), "its agent is down, frozen or cut off from this host");
        }
    }

    /** Whether a member counts as there. After a graceful restart, gossip may show one as leaving for ever, which harms nobody. */
    boolean counts(Member member) {
        return member.isAlive() || (credentials.hasVerbatimFiles() && member.status() == MemberStatus.LEAVING);
    }

    /** Whether the user's files decide what its agents tell Nonet. */
    boolean mayRefuse() {
        return credentials.hasVerbatimFiles();
    }

    public AgentControl control() {
        return control;
    }

    public Agent agent() {
        return agent;
    }

    /** The system's name in run files. */
    public ClusterSystem name() {
        return ClusterSystem.valueOf(agent.name());
    }

    public Service service() {
        return Service.of(agent);
    }

    public List<NodeSpec> servers() {
        return cluster.topology().nodes(agent.servers());
    }

    /** All nodes that run an agent: servers first, then those in client mode. */
    public List<NodeSpec> agents() {
        return cluster.topology().nodes(agent);
    }

    /** The nodes whose agents gossip: all in Consul, the servers in Nomad. */
    public List<NodeSpec> gossiping() {
        return control.gossiping();
    }

    /** Where the host reaches the agent on a node, whose machine exists. */
    public URI url(NodeSpec node) {
        return machines.of(node).url(agent);
    }

    /**
     * Whether the agent on a node answers. One that refuses the connection does not. One that is silent gets 30 s, or only 2 s if a fault
     * explains that; both are longer on a slow host.
     */
    public boolean answers(NodeSpec node) {
        if (answers(node, () -> outages.isExplained(node, service()))) {
            return true;
        }
        // Another process may have stopped or started the machine, and the way to it has to know by the next call.
        machines.find(node).ifPresent(Machine::isUp);
        return false;
    }

    /** Asks only once. It is for a wait on a machine that has just been started. */
    public boolean answersAtKnownAddress(NodeSpec node) {
        return answers(node, () -> true);
    }

    private boolean answers(NodeSpec node, BooleanSupplier isSilenceExplained) {
        try {
            return TimeoutRetry.call(
                    shortLimit(node),
                    limit -> {
                        ping(node, limit);
                        return true;
                    },
                    isSilenceExplained);
        } catch (ClientException | MachineException e) {
            // With an ApiException the agent runs, but refuses the call: it has no leader yet, or wants a token.
            return e instanceof ApiException || (e instanceof ClientException call && call.isIncompleteAnswer());
        }
    }

    /**
     * The leader, as all servers report it.
     *
     * @throws NoAgreedLeaderException if a server does not answer, knows no leader, or names another one
     */
    public NodeSpec leader() {
        return leader(servers());
    }

    /** The leader, as all of these nodes report it; see {@link #leader()}. */
    public NodeSpec leader(List<NodeSpec> asked) {
        return leader(asked, asked.size(), CALL_LIMIT);
    }

    /**
     * The leader, as a majority of the servers reports it; the others may be down or cut off.
     *
     * @throws NoAgreedLeaderException if no majority names the same one
     */
    public NodeSpec majorityLeader() {
        return leader(servers(), servers().size() / 2 + 1, shortLimit());
    }

    /** A server that says that it leads, however few of the others are left. */
    public Optional<NodeSpec> selfDeclaredLeader() {
        return findLeader(
                        servers(),
                        shortLimit(),
                        (server, answers) -> server.name().equals(answers.get(server)))
                .leader();
    }

    /** Whether any server names a leader. */
    public boolean isLeaderKnown() {
        return findLeader(servers(), shortLimit(), (server, answers) -> answers.containsValue(server.name()))
                .leader()
                .isPresent();
    }

    /** Returns the nodes that run the agent, in the order of a rolling restart: the followers, the leader, and then the others. */
    public List<NodeSpec> inRollingOrder(List<NodeSpec> nodes) {
        Optional<NodeSpec> leader = selfDeclaredLeader();
        return agents().stream()
                .filter(nodes::contains)
                .sorted(Comparator.comparing((NodeSpec node) -> !node.is(agent.servers()))
                        .thenComparing(node -> leader.equals(Optional.of(node))))
                .toList();
    }

    /** A server that follows the leader of the majority; the leader itself if nobody does, and empty if there is none. */
    public Optional<NodeSpec> follower() {
        try {
            NodeSpec leader = majorityLeader();
            return followersOf(leader).stream().findFirst().or(() -> Optional.of(leader));
        } catch (NoAgreedLeaderException e) {
            return Optional.empty();
        }
    }

    /** The other servers that name this leader. */
    public List<NodeSpec> followersOf(NodeSpec leader) {
        Map<NodeSpec, Boolean> follows = Parallel.byItem(
                servers(),
                server -> !server.equals(leader)
                        && findLeader(
                                        List.of(server),
                                        shortLimit(),
                                        (named, answers) -> answers.containsValue(named.name()))
                                .leader()
                                .equals(Optional.of(leader)));
        follows.values().removeIf(doesFollow -> !doesFollow);
        return List.copyOf(follows.keySet());
    }

    /**
     * The leader of the majority, after an election if one is due and enough servers answer for it.
     *
     * @throws NoAgreedLeaderException if there is none then
     */
    public NodeSpec awaitLiveLeader() {
        Poll poll = findLiveLeader();
        if (poll.leader().isEmpty()
                && Collections.frequency(Parallel.map(servers(), this::answers), true)
                        > servers().size() / 2) {
            try {
                poll = Waiting.await(agent.title() + " elects a leader")
                        .atMost(timers().election().plus(shortLimit()))
                        .until(this::findLiveLeader, next -> next.leader().isPresent());
            } catch (ConditionTimeoutException e) {
                poll = findLiveLeader();
            }
        }
        if (poll.leader().isEmpty()) {
            throw new NoAgreedLeaderException(agent.title(), "most", poll.answers());
        }
        return poll.leader().get();
    }

    /** Followers go on naming a lost leader for some seconds, so it must agree, unless a fault only hides it from this host. */
    private Poll findLiveLeader() {
        return findLeader(
                servers(),
                shortLimit(),
                (server, answers) -> Collections.frequency(answers.values(), server.name())
                                > servers().size() / 2
                        && (server.name().equals(answers.get(server)) || isHidden(server)));
    }

    private boolean isHidden(NodeSpec server) {
        List<RecordedFault> faults = directory.readFaults();
        return faults.stream().anyMatch(fault -> fault.silences(Link.HOST, server, service()))
                && faults.stream().noneMatch(fault -> fault.breaks(server, service()));
    }

    private NodeSpec leader(List<NodeSpec> asked, int needed, Duration limit) {
        Poll poll = findLeader(
                asked, limit, (server, answers) -> Collections.frequency(answers.values(), server.name()) >= needed);
        return poll.leader()
                .orElseThrow(() -> new NoAgreedLeaderException(
                        agent.title(), needed == asked.size() ? "all" : "most", poll.answers()));
    }

    /** @param silent the nodes that did not answer in time */
    private record Poll(Optional<NodeSpec> leader, Map<NodeSpec, String> answers, List<NodeSpec> silent) {}

    /**
     * Asks nodes for the leader. Those that are only slow get more time, unless the others' answers are enough.
     *
     * @param leads whether a server is the leader by these answers
     */
    private Poll findLeader(List<NodeSpec> asked, Duration first, BiPredicate<NodeSpec, Map<NodeSpec, String>> leads) {
        return TimeoutRetry.until(
                first,
                limit -> {
                    Map<NodeSpec, String> answers = new LinkedHashMap<>();
                    List<NodeSpec> silent = new ArrayList<>();
                    Parallel.byItem(asked, node -> leaderSeenBy(node, limit)).forEach((node, seen) -> {
                        answers.put(node, seen.words());
                        seenLeaders.add(agent, seen.words());
                        if (seen.isTimeout()) {
                            silent.add(node);
                        }
                    });
                    return new Poll(
                            servers().stream()
                                    .filter(server -> leads.test(server, answers))
                                    .findFirst(),
                            answers,
                            silent);
                },
                poll -> poll.leader().isEmpty() && !poll.silent().stream().allMatch(this::cannotNameTheLeader));
    }

    /** An agent in client mode passes the question on to any one server. */
    private boolean cannotNameTheLeader(NodeSpec node) {
        return outages.isExplained(node, service())
                || (!node.is(agent.servers())
                        && servers().stream().anyMatch(server -> outages.isExplained(node.name(), server, service())));
    }

    /**
     * What one agent says of the leader.
     *
     * @param named the leader's name, or {@code none}; empty if the agent has not answered
     * @param words that name, or else the agent's error
     */
    public record SeenLeader(Optional<String> named, String words, boolean isTimeout) {}

    /** Asks an agent once who leads. */
    public SeenLeader leaderSeenBy(NodeSpec node, Duration limit) {
        try {
            String name = leader(node, limit)
                    .map(address -> serverAt(address).map(NodeSpec::name).orElse(address))
                    .orElse("none");
            return new SeenLeader(Optional.of(name), name, false);
        } catch (ApiException e) {
            return new SeenLeader(
                    Optional.of("none"), "error " + e.status() + " (" + e.body().strip() + ")", false);
        } catch (ClientException | MachineException e) {
            return new SeenLeader(Optional.empty(), "no answer (" + e.getMessage() + ")", TimeoutRetry.isTimeout(e));
        }
    }

    /** The server at an address with a port; empty if it is not one of the cluster's. */
    public Optional<NodeSpec> serverAt(String address) {
        return servers().stream()
                .filter(server -> machines.find(server)
                        .filter(machine -> address.startsWith(machine.address() + ":"))
                        .isPresent())
                .findFirst();
    }

    /** The time limit for data that the agent on a node has in memory; longer on a slow host. */
    public Duration shortLimit(NodeSpec node) {
        return machines.shortLimit(node);
    }

    /** Returns that time limit for any server, since the machines of a cluster are of one kind. */
    Duration shortLimit() {
        return servers().stream()
                .map(this::shortLimit)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ofSeconds(2));
    }

    /** All members that the agent on a node knows, including failed ones, by the names of their nodes. */
    public List<Member> members(NodeSpec node) {
        return members(node, CALL_LIMIT);
    }

    /**
     * Makes the agent on one node join another one's; safe to repeat.
     *
     * @throws ClientException if it does not answer, or cannot join
     * @throws MachineException likewise
     */
    public void join(NodeSpec node, NodeSpec other) {
        control.join(node, other);
    }

    /**
     * The timers that the servers run with, for Nonet's own bounds and waits; the type may change in any release. Each call may ask the
     * agents, so call it before a measurement. A server that does not answer counts with its last report, if any.
     */
    public AgentTimers timers() {
        return timers(servers());
    }

    /** Returns the timers that the agents on these nodes run with. */
    public AgentTimers timers(List<NodeSpec> nodes) {
        return reports.timers(agent, nodes);
    }

    /** The Raft state of a server, as the server reports it. */
    public RaftStatistics raft(NodeSpec server) {
        return self(server).raft().orElseThrow();
    }

    /** The Raft configuration according to a server. Also works without a leader. */
    public RaftConfiguration configuration(NodeSpec server) {
        return control.configuration(server);
    }

    /** The health of all servers when the leader last checked it, up to 2 s ago. */
    public AutopilotHealth autopilot() {
        return control.autopilot();
    }

    /** With ACLs, creates again those of Nonet's tokens that were deleted, with the same secrets. Needs a leader, and all agents. */
    public void restoreTokens() {
        if (credentials.hasAcls(agent)) {
            control.createTokens();
        }
    }

    /**
     * Whether a server is now in the leader's term and has all entries that the leader had committed. Autopilot has the same rule, but uses
     * older values ({@code isHealthy} in {@code types.go} of {@code raft-autopilot} v0.1.6, which also allows 250 entries fewer).
     */
    boolean hasCaughtUp(ServerHealth server) {
        RaftStatistics leader = raft(leader());
        // Autopilot may list a server that is not one of the cluster's nodes.
        return serverAt(server.address())
                .map(this::raft)
                .filter(own -> own.term() == leader.term() && own.lastLogIndex() >= leader.commitIndex())
                .isPresent();
    }

    /** The version that the agent on a node reports, such as {@code 1.14.3}. */
    public String version(NodeSpec node) {
        return self(node).version();
    }

    /** Whether the agent on a node reports this version. Ignores the suffix of a custom build: agents do not report all of it. */
    public boolean runsVersion(NodeSpec node, String version) {
        return withoutSuffix(version(node)).equals(withoutSuffix(version));
    }

    /** Returns a version without its suffix, such as {@code 1.6.1} for {@code 1.6.1-own}. */
    static String withoutSuffix(String version) {
        return version.replaceFirst("[-+].*", "");
    }

    AgentStatus self(NodeSpec node) {
        return control.self(node);
    }

    void ping(NodeSpec node, Duration limit) {
        requireInReach(node);
        control.ping(node, limit);
    }

    public Optional<String> leader(NodeSpec asked, Duration limit) {
        requireInReach(asked);
        return control.leader(asked, limit);
    }

    public List<Member> members(NodeSpec node, Duration limit) {
        return control.members(node, limit);
    }
}
