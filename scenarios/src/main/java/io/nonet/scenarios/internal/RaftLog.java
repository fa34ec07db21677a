package io.nonet.scenarios.internal;

import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What the log of a server says about its Raft.
 *
 * <p>During a fault, state and term are read from here, not from the API: Consul's agent does not answer while it registers something
 * ({@code local.State.SyncChanges} holds its lock while it calls the leader), and if that is frozen or cut off, the call takes up to a
 * minute. The agent may have become the new leader meanwhile.
 */
public record RaftLog(String text) {
    /** The log message of HashiCorp's Raft when a server becomes a follower, candidate or leader. */
    private static final Pattern NEW_STATE =
            Pattern.compile("entering (\\w+) state: .*?(?:term=(\\d+))?$", Pattern.MULTILINE);
    /** A server that is cut off writes this much in some minutes. */
    private static final int LINES = 2000;

    public static RaftLog of(Machines machines, AgentSystem system, NodeSpec server) {
        return new RaftLog(machines.of(server).log(system.service(), LINES));
    }

    /** The state that the server entered last, such as {@code candidate}; empty if it logged none. */
    public Optional<String> lastState() {
        return NEW_STATE.matcher(text).results().map(state -> state.group(1)).reduce((earlier, later) -> later);
    }

    /** The term in which the server leads; empty if it does not, or the log lacks its election. */
    public Optional<Long> termAsLeader() {
        List<MatchResult> states = NEW_STATE.matcher(text).results().toList();
        return states.size() < 2 || !states.getLast().group(1).equals("leader")
                ? Optional.empty()
                : Optional.ofNullable(states.get(states.size() - 2).group(2)).map(Long::parseLong);
    }

    /** Whether the server was elected in this term, and then stepped down since no majority answered within its lease. */
    public boolean lostItsMajority(long term) {
        List<MatchResult> states = NEW_STATE.matcher(text).results().toList();
        return IntStream.range(2, states.size())
                .filter(next -> Long.toString(term).equals(states.get(next - 2).group(2))
                        && states.get(next - 1).group(1).equals("leader"))
                .mapToObj(next -> text.substring(
                        states.get(next - 1).end(), states.get(next).start()))
                .anyMatch(inOffice -> inOffice.contains("failed to contact quorum of nodes"));
    }

    /**
     * Whether a server that was cut off in this term holds pre-votes; empty until it has stood for election twice. With pre-vote it
     * proposes the next term again and again, and without it enters a later one each time ({@code runCandidate} of HashiCorp's Raft).
     */
    public Optional<Boolean> holdsPreVotes(long term) {
        List<Long> proposed = NEW_STATE
                .matcher(text)
                .results()
                .filter(state -> state.group(2) != null)
                .map(state -> Long.parseLong(state.group(2)))
                .filter(later -> later > term)
                .toList();
        return proposed.size() < 2
                ? Optional.empty()
                : Optional.of(proposed.stream().distinct().count() == 1);
    }
}
