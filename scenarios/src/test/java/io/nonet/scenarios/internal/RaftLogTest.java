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
