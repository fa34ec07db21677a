package io.nonet.jobs.internal.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.junit.Story;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;

/** Tells whether Nomad's leader has heard from clients. A leader that has not waits minutes before it gives one up. */
public final class Heartbeats {
    private final Cluster cluster;
    private final AgentSystems systems;
    private final AgentTimers timers;
    private final Story story;
    private long term;
    /** When the leader of this term was first seen, on the timeline. */
    private long termSeenAt;

    /** Remembers the leader's term. */
    public Heartbeats(Cluster cluster, AgentSystems systems, Story story) {
        this.cluster = cluster;
        this.systems = systems;
        this.story = story;
        this.timers = systems.nomad().timers();
        remember(awaitTerm());
    }

    /** Waits until the current leader has received a heartbeat from each of these clients, even if it was elected meanwhile. */
    public void await(List<NodeSpec> clients) {
        String names = Words.names(clients);
        story.premise(
                "Nomad's leader received a heartbeat from " + names,
                () -> Polling.await(
                                "a heartbeat from " + names,
                                timers.heartbeatInterval().plus(Polling.SOON))
                        .untilAsserted(() -> {
                            Duration sinceTermSeen = cluster.timeline().since(termSeenAt);
                            assertThat(clients)
                                    .allSatisfy(client ->
                                            assertThat(sinceHeartbeat(client)).isLessThan(sinceTermSeen));
                            long before = term;
                            remember(readTerm());
                            assertThat(term)
                                    .as("Raft term after the heartbeats")
                                    .isEqualTo(before);
                        }));
    }

    /** The term of the leader that was seen last. */
    public long term() {
        return term;
    }

    /** The current term, once all servers agree on a leader. */
    public long awaitTerm() {
        return Polling.await(
                        "a leader that all Nomad servers agree on",
                        timers.election().plus(Polling.SOON))
                .until(this::readTerm, any -> true);
    }

    /** The current term; fails if the servers do not agree on a leader. */
    public long readTerm() {
        AgentSystem nomad = systems.nomad();
        return nomad.raft(nomad.leader()).term();
    }

    private void remember(long current) {
        if (current != term) {
            term = current;
            termSeenAt = cluster.timeline().nanos();
        }
    }

    private Duration sinceHeartbeat(NodeSpec client) {
        return cluster.nomad(client).agent().self().sinceHeartbeat().orElseThrow();
    }
}
