package io.nonet.observe.internal;

import java.util.List;
import java.util.Optional;

/** What a line in the log of Consul or Nomad tells about the agent, its leader or its gossip pool. */
public enum LoggedEvent {
    RAFT_STARTED("raft: initial configuration"),
    STARTED("agent: Consul agent running!", "client: started client"),
    STOPPED("agent: shutdown complete"),
    CANDIDATE("raft: entering candidate state"),
    ELECTED("raft: entering leader state"),
    FOLLOWS("raft: entering follower state", "raft: removed ourself"),
    MISSES_LEADER("raft: heartbeat timeout reached"),
    MEMBER("serf: EventMember");

    private static final List<LoggedEvent> ALL = List.of(values());

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> phrases;

    LoggedEvent(String... phrases) {
        this.phrases = List.of(phrases);
    }

    /** Empty for all other lines. */
    public static Optional<LoggedEvent> of(String line) {
        return ALL.stream()
                .filter(event -> event.phrases.stream().anyMatch(line::contains))
                .findFirst();
    }
}
