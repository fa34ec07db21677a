package io.nonet.scenarios.internal;

import static io.nonet.cluster.internal.AgentTimers.seconds;
import static io.nonet.scenarios.workload.Polling.await;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.steps.Heartbeats;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * Waits until Nomad has replaced the tasks of a client whose heartbeats are missing.
 *
 * <p>The time limit depends on Nomad's leader. A leader that got a heartbeat from the client gives it up soon after the next one is due. A
 * leader that was elected since then waits for minutes. So this class compares the Raft terms before and after. The bounds follow from the
 * source code of Nomad 1.4.3 and the servers' settings. They add some time for a busy machine, which runs all nodes on two cores, to schedule
 * and start a process.
 */
public final class Replacement {

    private final Cluster cluster;
    private final Story story;
    private final Duration rescheduleDelay;
    private final Heartbeats heartbeats;
    private final AgentTimers timers;

    private Replacement(Cluster cluster, AgentSystems systems, Story story, Duration rescheduleDelay) {
        this.cluster = cluster;
        this.story = story;
        this.rescheduleDelay = rescheduleDelay;
        this.heartbeats = new Heartbeats(cluster, systems, story);
        this.timers = systems.nomad().timers();
    }

    /** Call this before the client is lost: it remembers the leader's term. */
    public static Replacement expected(Cluster cluster, AgentSystems systems, Story story) {
        return expected(cluster, systems, story, Duration.ZERO);
    }

    /** Expects the replacement of tasks that Nomad may replace only after the {@code delay} in their job's {@code reschedule} block. */
    public static Replacement expected(Cluster cluster, AgentSystems systems, Story story, Duration rescheduleDelay) {
        return new Replacement(cluster, systems, story, rescheduleDelay);
    }

    /** Waits until the current leader has received a heartbeat from each of these clients, even if it was elected meanwhile. */
    public void awaitHeartbeats(List<NodeSpec> clients) {
        heartbeats.await(clients);
    }

    /**
     * Waits for the replaced tasks, and measures how long that took. Waits longer than the bound, so that a late replacement is measured,
     * too.
     *
     * @param step the name of this step
     * @param measurement the name of the measurement
     * @param lostAt when the fault was in place, on the timeline; before that a heartbeat may still arrive
     * @param replaced asserts that the tasks run elsewhere
     */
    public void awaited(String step, String measurement, long lostAt, ThrowingRunnable replaced) {
        Duration taken = story.step(step, () -> {
            awaitReplaced(step, replaced);
            return cluster.timeline().since(lostAt);
        });
        Bound bound = heartbeats.awaitTerm() == heartbeats.term()
                ? bySameLeader(timers, rescheduleDelay)
                : byNewLeader(timers, rescheduleDelay);
        story.measure(measurement, taken, bound);
    }

    private void awaitReplaced(String step, ThrowingRunnable replaced) {
        try {
            await(step, bySameLeader(timers, rescheduleDelay).twice()).untilAsserted(replaced);
        } catch (ConditionTimeoutException e) {
            if (!hasNewLeader()) {
                throw e;
            }
            Duration rest = Duration.ofSeconds(
                    Math.round(byNewLeader(timers, rescheduleDelay).limit()));
            await(step, rest).untilAsserted(replaced);
        }
    }

    private boolean hasNewLeader() {
        try {
            return heartbeats.readTerm() != heartbeats.term();
        } catch (NoAgreedLeaderException | ClientException e) {
            if (e instanceof ClientException call) {
                call.throwIfIncompleteAnswer();
            }
            return false;
        }
    }

    /**
     * Returns the longest time from the loss of the client to its tasks running elsewhere, under one leader.
     *
     * <p>{@code resetHeartbeatTimer} in {@code nomad/heartbeat.go}: with each heartbeat the leader gives a client 1 to 2 times {@code
     * min_heartbeat_ttl} until the next one (more only with many clients, see {@code max_heartbeats_per_second}). It gives the client up
     * {@code heartbeat_grace} after that.
     */
    public static Bound bySameLeader(AgentTimers timers, Duration rescheduleDelay) {
        long delay = rescheduleDelay.toSeconds();
        String delayed = delay == 0 ? "" : " + reschedule delay " + delay + " s";
        return new Bound(
                timers.clientGivenUp().toMillis() / 1e3 + delay + 5,
                "s",
                "2 × min_heartbeat_ttl %s s + heartbeat_grace %s s%s + 5 s for a busy machine"
                        .formatted(seconds(timers.minHeartbeatTtl()), seconds(timers.heartbeatGrace()), delayed));
    }

    /**
     * Returns that time if another leader is elected meanwhile, at the latest just before the old one gives the client up.
     *
     * <p>{@code initializeHeartbeatTimers} in {@code nomad/heartbeat.go}: a new leader does not know the time of a client's last heartbeat,
     * so it gives the client up {@code failover_heartbeat_ttl} after the election.
     */
    static Bound byNewLeader(AgentTimers timers, Duration rescheduleDelay) {
        Bound same = bySameLeader(timers, rescheduleDelay);
        Duration failover = timers.failoverHeartbeatTtl();
        return new Bound(
                same.limit() + failover.toMillis() / 1e3,
                "s",
                same.formula() + " + failover_heartbeat_ttl " + seconds(failover) + " s of a new leader");
    }
}
