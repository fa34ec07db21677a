package io.nonet.cluster.internal.running;

import io.nonet.client.RaftStatistics;
import java.util.Optional;

/** An agent's report on itself; {@code raft} is empty for clients. */
record AgentStatus(String version, Optional<RaftStatistics> raft) {}
