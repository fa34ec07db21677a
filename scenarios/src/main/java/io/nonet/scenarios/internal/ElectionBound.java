package io.nonet.scenarios.internal;

import io.nonet.cluster.internal.AgentTimers;
import io.nonet.observe.Bound;
import java.time.Duration;

/**
 * How long servers may be without a leader after their leader has failed, by the rules of HashiCorp's Raft.
 *
 * <p>Sources: {@code hashicorp/raft} v1.3.11, which both Consul 1.14.3 and Nomad 1.4.3 use. {@code DefaultConfig} in
 * {@code config.go}: the heartbeat and the election timeout are 1000 ms each. Consul ({@code agent/config/builder.go}) and Nomad ({@code
 * command/agent/agent.go}) multiply them by {@code raft_multiplier}. In {@code raft.go}:
 *
 * <ul>
 *   <li>{@code runFollower} checks every 1 to 2 heartbeat timeouts, at random, whether it has heard from the leader within the last one.
 *       A check just before that timeout finds nothing wrong, so the next one notices: at most 3 heartbeat timeouts after the leader's
 *       last message.
 *   <li>{@code requestVote} refuses a vote while the server still knows a leader. So a candidate gets a majority only once enough
 *       followers have noticed. After 3 heartbeat timeouts all of them have.
 *   <li>{@code runCandidate} starts a new round after 1 to 2 election timeouts without a majority. Followers that notice at different
 *       times become candidates in the same term and refuse each other, so one failed round is usual. After it a round fails only if two
 *       candidates start at the same moment, or if the first one has the shorter log. When the leader died while it was sending an entry,
 *       that is one round in two. Four more failed rounds of full length are rarer than one run in a thousand.
 * </ul>
 */
public final class ElectionBound {
    /** The most rounds of one election. Each round has its own term. */
    public static final int ROUNDS = AgentTimers.ELECTION_ROUNDS;

    private ElectionBound() {}

    /**
     * Returns the longest time from the leader's death to a new leader that all other servers agree on. The second for a busy machine is
     * not part of Raft: it covers the kill itself, and late threads and slow disks on a machine that runs nine nodes on two cores.
     */
    public static Bound electionTime(int raftMultiplier) {
        return new Bound(
                (3 + 2 * ROUNDS) * raftMultiplier + 1,
                "s",
                "(3 × heartbeat timeout 1 s + %d rounds × 2 × election timeout 1 s) × raft multiplier %d + 1 s for a busy machine"
                        .formatted(ROUNDS, raftMultiplier));
    }

    /**
     * Returns the longest time from the moment when the leader can only send, to a new leader that all other servers agree on.
     *
     * <p>{@link #electionTime} starts only when the others no longer receive anything from the old leader. At first {@code
     * pipelineReplicate} goes on sending without an answer, until {@code checkLeaderLease} makes the leader step down after {@code
     * LeaderLeaseTimeout}, 500 ms. Then it becomes a candidate itself every 1 to 2 election timeouts, and servers that receive its request
     * vote for it, as they know no other leader. Their votes are lost, but each vote restarts the timeout of {@code runFollower} ({@code
     * setLastContact} in {@code requestVote}). This ends because each request blocks its connection, of which {@code NetworkTransport}
     * keeps {@code MaxPool} = 3 to each peer, in Consul and in Nomad, and no new connection gets through its TLS handshake.
     */
    public static Bound electionWithSendingLeader(int raftMultiplier) {
        Bound election = electionTime(raftMultiplier);
        return new Bound(
                (0.5 + 3 * 2) * raftMultiplier + election.limit(),
                "s",
                "(leader lease timeout 0.5 s + 3 connections × 2 × election timeout 1 s) × raft multiplier %d + %s"
                        .formatted(raftMultiplier, election.formula()));
    }

    /**
     * From the last write that the old leader acknowledged to the first one that the new leader acknowledges.
     *
     * @param election the longest time without a leader
     * @param callTimeout after this time a client gives up on a write and tries the next one
     */
    public static Bound writeOutage(Bound election, Duration callTimeout) {
        double call = callTimeout.toMillis() / 1e3;
        return new Bound(
                election.limit() + call + 1,
                "s",
                "%s + %.0f s in which a client waits for the answer to a lost write + 1 s for the new leader's first commit"
                        .formatted(election.formula(), call));
    }

    /**
     * Returns the longest time from the end of a partition to a leader that all servers agree on.
     *
     * <p>Consul's autopilot removes a server from Raft's peers when gossip reports it as failed. The server votes, and knows a leader, only
     * once gossip has reconnected to it. {@code hashicorp/serf} tries that every {@code ReconnectInterval}, 30 s ({@code DefaultConfig} in
     * {@code serf/config.go}). An attempt from before the end may first run into memberlist's {@code TCPTimeout}. If autopilot
     * removes the server just after its return, the leader adds it when it next compares Raft with gossip. Meanwhile the server was a
     * candidate in ever later terms, which then causes an election.
     */
    static Bound rejoin(int raftMultiplier) {
        Bound election = electionTime(raftMultiplier);
        long reconnect = AgentTimers.RECONNECT_INTERVAL.toSeconds();
        long reconcile = AgentTimers.RECONCILE_INTERVAL.toSeconds();
        return new Bound(
                10 + reconnect + reconcile + election.limit(),
                "s",
                "TCP timeout 10 s + Serf's reconnect interval %d s + the leader's reconcile interval %d s + %s"
                        .formatted(reconnect, reconcile, election.formula()));
    }
}
