package io.nonet.reports.model;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.State;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.LoggedEvent;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Derives the leaders, the members and the agents' starts and stops of Consul or Nomad from the agents' logs. The members are those that
 * the leader sees; without a leader, those of the server that saw the last change.
 */
final class LoggedHistory {
    private static final Pattern TERM = Pattern.compile(" term=(\\d{1,18})");
    private static final Set<String> DEADLY_FAULTS = Set.of("kill", "stop", FaultReport.POWER_CUT, FaultReport.RESTART);

    /** A leader that lives logs that it misses a follower, at most this long before that follower misses it. */
    private static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How long the servers may need to react to a fault, or to its end. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The texts of lines that stand for a pause and its end, which an agent cannot log. */
    private static final String PAUSED = "paused";

    private static final String RESUMED = "resumed";

    private record Line(long nanos, String node, LoggedEvent event, String text) {}

    private final ClusterSystem system;
    private final List<Line> lines = new ArrayList<>();

    /** All lines of Raft, by server and time. */
    private final Map<String, NavigableMap<Long, String>> raft = new HashMap<>();

    /** For the times of all lines, by node. */
    private final Map<String, NavigableMap<Long, Boolean>> isLastOfProcess = new HashMap<>();

    /** From each of these times on, by node. */
    private final Map<String, NavigableMap<Long, Boolean>> hasFault = new HashMap<>();

    private final Map<String, Map<String, String>> views = new HashMap<>();
    private final Map<String, Long> terms = new HashMap<>();
    private Optional<String> leader = Optional.empty();
    private Optional<String> pausedLeader = Optional.empty();
    private Map<String, String> members = Map.of();

    LoggedHistory(ClusterSystem system) {
        this.system = system;
    }

    /** @param source such as {@code consul-0/consul}; the lines of other services are passed over */
    void add(long nanos, String source, String text) {
        if (!source.endsWith("/" + Words.of(system)) || text.contains(LoggedEvent.WAN)) {
            return;
        }
        String node = source.substring(0, source.indexOf('/'));
        // A new process begins with lines that have no time, which therefore get that of its predecessor's last line.
        isLastOfProcess
                .computeIfAbsent(node, any -> new TreeMap<>())
                .merge(nanos, text.startsWith(LoggedEvent.NEW_PROCESS), Boolean::logicalOr);
        if (text.contains(LoggedEvent.RAFT)) {
            raft.computeIfAbsent(node, server -> new TreeMap<>()).putIfAbsent(nanos, text);
        }
        LoggedEvent.of(text).ifPresent(event -> lines.add(new Line(nanos, node, event, text)));
    }

    /** Tells what an agent could not log: that it has ended with its machine, or was paused with it. */
    void add(Absence absence) {
        String node = absence.node();
        if (!absence.cause().isCertain() || !isLastOfProcess.containsKey(node) || !hasElection()) {
            return;
        }
        if (absence.cause() != Absence.Cause.PAUSED) {
            lines.add(new Line(absence.fromNanos(), node, LoggedEvent.STOPPED, ""));
            return;
        }
        lines.add(new Line(absence.fromNanos(), node, LoggedEvent.FOLLOWS, PAUSED));
        if (!stepsDown(node, absence.toNanos())) {
            lines.add(new Line(absence.toNanos(), node, LoggedEvent.ELECTED, RESUMED));
        }
    }

    Set<String> servers() {
        return raft.keySet();
    }

    /** Whether the logs tell who leads. They do not at a level above INFO. */
    boolean hasElection() {
        return lines.stream().anyMatch(line -> line.event() == LoggedEvent.ELECTED);
    }

    /**
     * The time of the first line that shows the effect of a fault while it was being injected: its agent stops or steps down, or, shortly
     * before the end, a server loses its leader. Without such a line it is {@code toNanos}.
     */
    long firstEffect(Fault fault, long fromNanos, long toNanos) {
        long first = toNanos;
        if (fault.affected().filter(affected -> Words.hits(affected, system)).isEmpty()) {
            return first;
        }
        Optional<String> node = fault.affected().flatMap(Fault.Affected::node);
        for (Line line : lines) {
            boolean isOwn = node.equals(Optional.of(line.node()));
            boolean isRecent = toNanos - line.nanos() <= REACTION_NANOS;
            boolean isEffect = switch (line.event()) {
                case STOPPED -> isOwn;
                case FOLLOWS -> isOwn || isRecent;
                case MISSES_LEADER -> isRecent;
                default -> false;
            };
            if (isEffect && line.nanos() > fromNanos) {
                first = Math.min(first, line.nanos());
            }
        }
        return first;
    }

    /** Passes on the leader and the members at {@code fromNanos}, and each later change with its time. Call it once. */
    void replay(List<TimedObservation<Fault>> faults, long fromNanos, BiConsumer<Long, Observation> changes) {
        if (!raft.isEmpty() && !hasElection()) {
            return;
        }
        isLastOfProcess.forEach((node, times) -> times.forEach((nanos, isLast) -> {
            Long begun = times.higherKey(nanos);
            if (isLast && begun != null && begun > fromNanos) {
                changes.accept(begun, state(node, State.STARTING));
            }
        }));
        faults.forEach(this::add);
        lines.sort(Comparator.comparingLong(Line::nanos));
        lines.stream().filter(line -> line.nanos() <= fromNanos).forEach(this::apply);
        if (leader.isPresent()) {
            changes.accept(fromNanos, leadership());
        }
        if (!members.isEmpty()) {
            changes.accept(fromNanos, new MembersChanged(system, members, Optional.empty()));
        }
        lines.stream()
                .filter(line -> line.nanos() > fromNanos)
                .forEach(line -> apply(line).forEach(change -> changes.accept(line.nanos(), change)));
    }

    private void add(TimedObservation<Fault> seen) {
        Fault fault = seen.observation();
        Optional<String> node = fault.affected()
                .filter(affected -> Words.hits(affected, system))
                .flatMap(Fault.Affected::node);
        if (node.isEmpty()) {
            return;
        }
        hasFault.computeIfAbsent(node.get(), any -> new TreeMap<>())
                .put(seen.nanos(), fault.stage() != FaultStage.HEAL_PROVED);
        if (fault.stage() == FaultStage.INJECTED && DEADLY_FAULTS.contains(fault.kind())) {
            // An agent that is killed cannot log that it no longer leads.
            lines.add(new Line(seen.nanos(), node.get(), LoggedEvent.FOLLOWS, ""));
        } else if (fault.kind().equals("pause") && fault.stage() == FaultStage.INJECTED) {
            lines.add(new Line(seen.nanos(), node.get(), LoggedEvent.FOLLOWS, PAUSED));
        } else if (fault.kind().equals("pause")
                && fault.stage() == FaultStage.HEALED
                && !stepsDown(node.get(), seen.nanos())) {
            lines.add(new Line(seen.nanos(), node.get(), LoggedEvent.ELECTED, RESUMED));
        }
    }

    private boolean stepsDown(String node, long nanos) {
        return raft.getOrDefault(node, new TreeMap<>()).subMap(nanos, nanos + REACTION_NANOS).values().stream()
                .anyMatch(text -> LoggedEvent.of(text).equals(Optional.of(LoggedEvent.FOLLOWS)));
    }

    private List<Observation> apply(Line line) {
        List<Observation> changes = new ArrayList<>();
        Optional<String> before = leader;
        String node = line.node();
        Map<String, String> view = views.computeIfAbsent(node, any -> new HashMap<>());
        switch (line.event()) {
            case RAFT_STARTED -> {
                // Without the members that it has not found again, a lone server would look like a whole cluster.
                view.clear();
                members.forEach((member, status) -> view.put(member, status.equals("alive") ? "unknown" : status));
                view.values().removeIf("left"::equals);
                changes.add(state(node, State.UP));
            }
            case STARTED -> changes.add(state(node, State.UP));
            case STOPPED -> {
                leader = leader.filter(name -> !name.equals(node));
                changes.add(state(node, State.DOWN));
            }
            case CANDIDATE ->
                TERM.matcher(line.text()).results().forEach(term -> terms.put(node, Long.valueOf(term.group(1))));
            case ELECTED -> {
                // A leader that was paused leads on only if no other was elected meanwhile.
                if (!line.text().equals(RESUMED) || pausedLeader.equals(Optional.of(node))) {
                    leader = Optional.of(node);
                    pausedLeader = Optional.empty();
                }
            }
            case FOLLOWS -> {
                boolean isPaused = line.text().equals(PAUSED) && leader.equals(Optional.of(node));
                pausedLeader = isPaused ? leader : pausedLeader.filter(name -> !name.equals(node));
                leader = leader.filter(name -> !name.equals(node));
            }
            case MISSES_LEADER -> leader = leader.filter(name -> stillLeads(name, line.nanos()));
            case MEMBER ->
                LoggedEvent.MEMBER_CHANGE
                        .matcher(line.text())
                        .results()
                        .forEach(member -> update(view, member.group(2), member.group(1)));
            case MACHINE_BACK -> {}
        }
        Set<String> missed = new TreeSet<>();
        if (!leader.equals(before)) {
            if (line.event() == LoggedEvent.MISSES_LEADER) {
                before.ifPresent(missed::add);
            }
            changes.add(leadership());
        }
        boolean counts = leader.map(node::equals).orElse(line.event() == LoggedEvent.MEMBER && raft.containsKey(node));
        if (counts && !view.isEmpty() && !view.equals(members)) {
            view.forEach((member, status) -> {
                if (status.equals("failed") && "alive".equals(members.get(member))) {
                    missed.add(member);
                }
            });
            members = Map.copyOf(view);
            changes.add(new MembersChanged(system, members, Optional.empty()));
        }
        missed.stream()
                .filter(agent -> hasCrashed(agent, line.nanos()))
                .forEach(agent -> changes.add(state(agent, State.DOWN)));
        return changes;
    }

    /** A follower that is cut off misses the leader, too. But then the leader's log tells of it, while that of a dead one is silent. */
    private boolean stillLeads(String node, long nanos) {
        NavigableMap<Long, String> log = raft.getOrDefault(node, new TreeMap<>());
        Map.Entry<Long, String> next = log.higherEntry(nanos);
        if (next == null) {
            return log.tailMap(nanos - NOTICE_NANOS).values().stream()
                    .anyMatch(text -> text.contains("raft: failed to"));
        }
        return LoggedEvent.of(next.getValue()).isEmpty() && !next.getValue().contains("restore");
    }

    private static void update(Map<String, String> view, String member, String event) {
        switch (event) {
            case "Join" -> view.put(member, "alive");
            case "Failed" -> view.put(member, "failed");
            case "Leave" -> view.put(member, "left");
            default -> view.remove(member);
        }
    }

    private LeaderChanged leadership() {
        return new LeaderChanged(system, leader, leader.map(terms::get), Optional.empty());
    }

    /** Whether an agent that others miss has died without a fault, as by a crash: its process logs nothing after this time. */
    private boolean hasCrashed(String node, long nanos) {
        NavigableMap<Long, Boolean> log = isLastOfProcess.getOrDefault(node, new TreeMap<>());
        Map.Entry<Long, Boolean> last = log.floorEntry(nanos);
        Map.Entry<Long, Boolean> fault =
                hasFault.getOrDefault(node, new TreeMap<>()).floorEntry(nanos);
        return last != null
                && (last.getValue() || log.higherKey(nanos) == null)
                && (fault == null || !fault.getValue());
    }

    private NodeState state(String node, State state) {
        return new NodeState(node, Optional.of(Words.of(system)), state);
    }
}
