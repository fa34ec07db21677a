package io.nonet.observe.internal;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a line in the log of Consul or Nomad tells about the agent, its leader or its gossip pool. */
public enum LoggedEvent {
    RAFT_STARTED("raft: initial configuration"),
    STARTED("agent: Consul agent running!", "client: started client"),
    STOPPED("agent: shutdown complete"),
    CANDIDATE("raft: entering candidate state"),
    ELECTED("raft: entering leader state"),
    FOLLOWS("raft: entering follower state", "raft: removed ourself"),
    MISSES_LEADER("raft: heartbeat timeout reached"),
    MEMBER("serf: EventMember"),
    /** The machine itself adds this line, once it runs again. */
    MACHINE_BACK("nonet: this machine was");

    /** The beginning of a line without a time, which each new process of an agent prints. */
    public static final String NEW_PROCESS = "==> Starting";

    /** What all lines of Raft contain. */
    public static final String RAFT = ".raft: ";

    /** What the lines about the pool of Consul's datacenters contain. */
    public static final String WAN = "serf.wan";

    /** A change of a member's status, and its name. */
    public static final Pattern MEMBER_CHANGE = Pattern.compile("EventMember(Join|Failed|Leave|Reap)[^:]*: ([^\\s.]+)");

    /** Why a machine did not run until the time of the line, and for how many seconds. */
    public static final Pattern ABSENCE = Pattern.compile("nonet: this machine was (off|paused) for (\\d{1,9}) s$");

    private static final List<LoggedEvent> ALL = List.of(values());

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> phrases;

    LoggedEvent(String... phrases) {
        this.phrases = List.of(phrases);
    }

    /** A regular expression that finds the lines of all events. */
    public static String pattern() {
        return ALL.stream().flatMap(event -> event.phrases.stream()).collect(Collectors.joining("|"));
    }

    /** Empty for all other lines. */
    public static Optional<LoggedEvent> of(String line) {
        return ALL.stream()
                .filter(event -> event.phrases.stream().anyMatch(line::contains))
                .findFirst();
    }
}
