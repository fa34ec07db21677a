package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RaftLogTest {
    private static final String LOST_LEADER = """
            2026-03-01T12:00:00.530Z [INFO]  agent.server.raft: entering leader state: leader="Node at 10.0.0.4:8300 [Leader]"
            2026-03-01T12:00:05.100Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.4:8300 [Candidate]" term=3
            2026-03-01T12:00:06.200Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.4:8300 [Candidate]" term=12
            2026-03-01T12:00:07.000Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.4:8300 [Follower]" leader-address= leader-id=
            2026-03-01T12:00:07.100Z [ERROR] agent.server.raft: failed to make requestVote RPC: error=EOF term=14
            """;

    @Test
    void findsTheLastState() {
        assertThat(new RaftLog(LOST_LEADER).lastState()).contains("follower");
    }

    @Test
    void risingTermsMeanNoPreVote() {
        assertThat(new RaftLog(LOST_LEADER).holdsPreVotes(2)).contains(false);
        assertThat(new RaftLog(LOST_LEADER).holdsPreVotes(3))
                .as("after one election")
                .isEmpty();
    }

    @Test
    void theSameTermAgainMeansPreVote() {
        RaftLog log = new RaftLog(LOST_LEADER + LOST_LEADER);

        assertThat(log.holdsPreVotes(11)).contains(true);
    }

    @Test
    void findsNothingInAnEmptyLog() {
        assertThat(new RaftLog("").lastState()).isEmpty();
        assertThat(new RaftLog("").holdsPreVotes(0)).isEmpty();
    }

    @Test
    void onlyTheEndOfThatTermTellsOfALostMajority() {
        RaftLog log = new RaftLog("""
                [INFO]  nomad.raft: entering candidate state: node="Node at 10.0.0.4:4647 [Candidate]" term=7
                [INFO]  nomad.raft: entering leader state: leader="Node at 10.0.0.4:4647 [Leader]"
                [WARN]  nomad.raft: failed to contact quorum of nodes, stepping down
                [INFO]  nomad.raft: entering follower state: follower="Node at 10.0.0.4:4647 [Follower]"
                [INFO]  nomad.raft: entering candidate state: node="Node at 10.0.0.4:4647 [Candidate]" term=8
                [INFO]  nomad.raft: entering leader state: leader="Node at 10.0.0.4:4647 [Leader]"
                [ERROR] nomad.raft: peer has newer term, stopping replication
                [INFO]  nomad.raft: entering follower state: follower="Node at 10.0.0.4:4647 [Follower]"
                """);

        assertThat(log.lostItsMajority(7)).isTrue();
        assertThat(log.lostItsMajority(8)).isFalse();
        assertThat(log.lostItsMajority(6)).isFalse();
    }

    @Test
    void aLeaderHasTheTermOfItsLastCandidacy() {
        String won = """
                [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.4:8300 [Candidate]" term=15
                [INFO]  agent.server.raft: entering leader state: leader="Node at 10.0.0.4:8300 [Leader]"
                """;

        assertThat(new RaftLog(LOST_LEADER + won).termAsLeader()).contains(15L);
        assertThat(new RaftLog(won + LOST_LEADER).termAsLeader()).isEmpty();
        assertThat(new RaftLog(won.substring(won.indexOf('\n'))).termAsLeader()).isEmpty();
    }
}
