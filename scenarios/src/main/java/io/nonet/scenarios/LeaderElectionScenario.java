package io.nonet.scenarios;

import io.nonet.chaos.Injection;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.internal.WriteTraffic.Writer;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The leader is killed or frozen while clients write. The other servers elect a new leader in time, no acknowledged write is lost, and the
 * old leader returns as a follower with all data. A frozen leader still believes that it leads when it resumes. It may then acknowledge
 * writes that were sent to it during the fault, and these must not be lost either.
 *
 * <p>Nobody can replace a single server. It elects itself again once it runs, with all its data.
 */
@NonetTest
@Needs
@Scenario(
        name = "leader-election",
        summary = "Servers replace a killed or frozen leader; acknowledged writes stay.",
        typicalSeconds = 50)
record LeaderElectionScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** Writes to the old leader; the first one starts while it does not answer. */
    private static final int ENOUGH_ATTEMPTS = 3;

    @Test
    @DisplayName("Consul replaces a killed leader and loses no acknowledged write")
    @Tag("smoke")
    @Needs(consul = true)
    void consulElectsAnotherLeaderAndLosesNothing() {
        loseLeader(RaftSteps.consul(cluster, story), Action.KILL);
    }

    @Test
    @DisplayName("Nomad replaces a killed leader and loses no acknowledged write")
    void nomadElectsAnotherLeaderAndLosesNothing() {
        loseLeader(RaftSteps.nomad(cluster, story), Action.KILL);
    }

    @Test
    @DisplayName("Consul replaces a frozen leader and loses no acknowledged write")
    @Needs(consul = true, servers = 3)
    void consulsFrozenLeaderIsReplacedAndLosesNothing() {
        loseLeader(RaftSteps.consul(cluster, story), Action.PAUSE);
    }

    @Test
    @DisplayName("Nomad replaces a frozen leader and loses no acknowledged write")
    @Needs(servers = 3)
    void nomadsFrozenLeaderIsReplacedAndLosesNothing() {
        loseLeader(RaftSteps.nomad(cluster, story), Action.PAUSE);
    }

    private void loseOnlyServer(RaftSteps raft) {
        NodeSpec server = raft.leader();
        long term = raft.recordLeader(server);
        WriteTraffic before = raft.writeForAWhile("before the fault");
        // Made now, as that needs an answer from the agent.
        Map<String, Writer> writers = raft.writers(List.of(server), RaftSteps.CALL_TIMEOUT);
        try (var injection = raft.cause(
                "kill the only server's agent",
                operator -> operator.kill(server.name(), raft.system().agent().label()))) {
            premise("it no longer answers", injection::awaitEffect);
            raft.checkNothingAcknowledged(List.of(server), new WriteTraffic(writers, 1, cluster.timeline()));
            step("start it again", injection::heal);
            step("wait until it answers", injection::awaitHealed);
        }
        long answering = now();
        NodeSpec leader = raft.awaitAgreedLeader(raft.electionTime());
        measure("election-time", since(answering), raft.electionTime());
        raft.checkLaterTerm("it elected itself in a later term", leader, term);
        raft.checkNoWriteLost(before, raft.writeForAWhile("after the election"));
        awaitReady();
    }

    private void loseLeader(RaftSteps raft, Action action) {
        if (raft.system().servers().size() == 1) {
            loseOnlyServer(raft);
            return;
        }
        NodeSpec leader = raft.leader();
        long term = raft.recordLeader(leader);
        List<NodeSpec> others = without(leader, raft.system().servers());
        String[] agent = {leader.name(), raft.system().agent().label()};
        // Made now, as that needs an answer from the agent. The timeout is long enough for the agent to resume.
        Map<String, Writer> toLeader = raft.writers(List.of(leader), RaftSteps.LONG_CALL_TIMEOUT);

        // An agent in client mode keeps its connection to a frozen server until the keep-alive fails, after 30 s.
        try (var traffic = action == Action.PAUSE
                ? raft.writeThrough(others, RaftSteps.CALL_TIMEOUT)
                : raft.writeThroughOthers(leader)) {
            raft.awaitWrites("before the fault", traffic, 0);

            WriteTraffic duringHeal;
            try (var injection = action == Action.PAUSE
                    ? raft.cause("pause the leader's agent", operator -> operator.pause(agent))
                    : raft.cause("kill the leader's agent", operator -> operator.kill(agent))) {
                Bound bound = raft.electionTime();
                long elected = raft.awaitElection(leader, term, injection);
                premise("the old leader no longer answers", injection::awaitEffect);

                check("writes are acknowledged again", () -> traffic.awaitAcknowledged(elected, 1));
                raft.measureWriteOutage(traffic, injection, bound);
                raft.awaitWrites("after the election", traffic, elected);

                duringHeal = healDuringWrite(injection, toLeader);
                raft.checkBecameFollower(leader);
            }
            step("stop the writes", traffic::close);
            raft.checkNoWriteLost(traffic, duringHeal);
        }
        awaitReady();
    }

    /**
     * Starts to write to the old leader, then heals the fault.
     *
     * @param toLeader the writer, by the old leader's name
     * @return the stopped traffic to the old leader
     */
    private WriteTraffic healDuringWrite(Injection injection, Map<String, Writer> toLeader) {
        WriteTraffic traffic = new WriteTraffic(toLeader, 1, cluster.timeline());
        try (traffic) {
            step("restart or resume the old leader", injection::heal);
            step("wait until it answers", injection::awaitHealed);
            premise("writes sent to the old leader have ended", () -> traffic.awaitAttempts(ENOUGH_ATTEMPTS));
        }
        return traffic;
    }
}
