package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Scope.Protocols;
import io.nonet.chaos.link.Scope.Services;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * All TCP traffic of a follower is delayed by more than the interval of the leader's heartbeats. The leader stays, no write fails, and the
 * follower catches up.
 *
 * <p>By {@code hashicorp/raft} v1.3.11 a leader's {@code heartbeat} waits for the answer, and then for 1 to 2 tenths of the heartbeat
 * timeout. The follower becomes a candidate if it receives nothing for a whole timeout ({@code runFollower}). So heartbeats alone keep it a
 * follower as long as
 *
 * <pre>{@code 2 × latency + 2/10 × heartbeat timeout < heartbeat timeout}</pre>
 *
 * <p>which is 0.8 s of 1 s here. The leader also sends entries, even empty ones, without waiting for answers ({@code pipelineReplicate}). So
 * a longer latency does no harm either while it stays the same; only its start causes a silence as long as the latency. The round trip is
 * longer than the leader's lease, {@code LeaderLeaseTimeout} of 500 ms, so the leader may count this follower as missing. It still has a
 * majority without it, and commits writes with that majority.
 */
@NonetTest
@Scenario(
        name = "slow-follower",
        summary = "A follower with slow links does not cause an election.",
        typicalSeconds = 30)
record SlowFollowerScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final Duration LATENCY = Duration.ofMillis(300);
    /** How long writes go on. A follower without heartbeats becomes a candidate within 3; the leader learns of it a round trip later. */
    private static final int HEARTBEAT_TIMEOUTS = 8;

    @Test
    @DisplayName("Consul keeps its leader while a follower is slow")
    void consulsLeaderLeadsOn() {
        delayFollower(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad keeps its leader while a follower is slow")
    void nomadsLeaderLeadsOn() {
        delayFollower(RaftSteps.nomad(cluster, story));
    }

    private void delayFollower(RaftSteps raft) {
        NodeSpec leader = raft.leader();
        long term = raft.recordLeader(leader);
        List<NodeSpec> servers = raft.system().servers();
        NodeSpec slow = without(leader, servers).get(0);
        NetworkFault fault = NetworkFault.of(
                isolate(slow), new Scope(Protocols.TCP, Services.ALL), new Effect.Latency(LATENCY, Duration.ZERO));
        String description = "delay all TCP traffic of a follower by " + LATENCY.toMillis() + " ms";
        raft.writeDuring(without(slow, servers), description, fault, (delay, traffic) -> {
            premise("the delay took effect", delay::awaitEffect);
            // A heartbeat timeout is 1 s times the multiplier.
            Duration time = Duration.ofSeconds((long) HEARTBEAT_TIMEOUTS * raft.raftMultiplier());
            long end = now() + time.toNanos();
            check(
                    "writes were acknowledged for " + HEARTBEAT_TIMEOUTS + " heartbeat timeouts",
                    await("a write after " + time, time.plus(SOON)),
                    () -> assertThat(traffic.acknowledgedSince(end)).isPositive());
            // Terms only increase, so this also finds elections in the meantime.
            raft.checkSameLeader(leader, term, servers);
            raft.checkNoWriteFailed(traffic, delay);
            step("remove the delay", delay::heal);
            step("wait until the follower is fast again", delay::awaitHealed);
            raft.checkSameLeader(leader, term, servers);
        });
    }
}
