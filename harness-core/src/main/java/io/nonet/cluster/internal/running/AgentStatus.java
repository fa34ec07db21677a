package io.nonet.cluster.internal.running;

import java.util.Optional;
import io.nonet.client.RaftStatistics;
    /** An agent's report on itself; {@code raft} is empty for clients. */
    record AgentStatus(String version, Optional<RaftStatistics> raft) {}
