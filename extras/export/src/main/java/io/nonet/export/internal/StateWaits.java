package io.nonet.export.internal;

import io.nonet.export.internal.Replay.Step;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.NodesNamed;
import io.nonet.topology.Agent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides for which cluster states an exported test waits between its steps. These are the states that the original cluster had reached by then. */
final class StateWaits {
    /** A shorter time between two commands is no more than typing. */
    private static final Duration REAL_PAUSE = Duration.ofSeconds(5);

    /** The time allowed for the launcher, which comes before the clock of a command's record. */
    private static final Duration UNRECORDED_START = Duration.ofSeconds(1);

    sealed interface Wait {}

    record Leader(Agent agent) implements Wait {}

    record NoLeader(Agent agent) implements Wait {}

    record Down(Agent agent, String node) implements Wait {}

    record Running(String job, int count) implements Wait {}

    record Ready() implements Wait {}

    private final Replay replay;
    private final StateHistory states;

    /** When the steps began that change the cluster. */
    private final NavigableSet<Instant> changes = new TreeSet<>();

    /** The allocations that were to end by themselves. */
    private final Set<String> brief = new HashSet<>();

    /** What happens to other nodes is chance, and need not happen again. */
    private final Set<String> named = new HashSet<>();

    /** The test has waited for the leaders and members of this time. */
    private Instant known;

    private Instant allocationsKnown;
    private Instant lastReady;

    StateWaits(Replay replay) {
        this.replay = replay;
        this.states = new StateHistory(replay.history());
        replay.steps().stream()
                .filter(step -> step.call().changesCluster())
                .forEach(step -> changes.add(step.recorded().started()));
        states.at(Instant.MAX).allocations("").stream()
                .filter(last -> last.desiredStatus().equals("run")
                        && Set.of("complete", "failed").contains(last.clientStatus()))
                .forEach(last -> brief.add(last.allocation()));
        this.known = replay.steps().isEmpty()
                ? Instant.EPOCH
                : replay.steps().get(0).recorded().started();
        this.allocationsKnown = known;
        this.lastReady = known;
    }

    /** Tells of a step that the test has taken. */
    void took(Step step) {
        named.addAll(Piece.names(step.call().texts()));
        step.recorded().observations().values(NodesNamed.class).forEach(word -> named.addAll(word.nodes()));
    }

    /** Tells that the test has waited for the cluster's agents up to this time, as operations do. */
    void settled(Instant time) {
        known = time;
        lastReady = time;
    }

    /** Call it with times that do not go back. */
    List<Wait> until(Instant time, boolean hasFaults) {
        ClusterState before = state(known);
        ClusterState now = state(time);
        List<Wait> waits = new ArrayList<>();
        if (!hasFaults && now.isWhole() && states.hasBeenBroken(lastReady, time)) {
            waits.add(new Ready());
            lastReady = time;
        } else {
            for (Agent agent : replay.topology().agents()) {
                if (!now.lastElection(agent).equals(before.lastElection(agent))) {
                    leadership(agent, now, time).ifPresent(waits::add);
                }
                now.down(agent).stream()
                        .filter(node ->
                                named.contains(node) && !before.down(agent).contains(node))
                        .forEach(node -> waits.add(new Down(agent, node)));
            }
        }
        waits.addAll(running(now));
        known = time;
        allocationsKnown = time;
        return waits;
    }

    /** A test could miss the few seconds of an election, so it waits only for a loss that lasted. */
    private Optional<Wait> leadership(Agent agent, ClusterState now, Instant time) {
        if (now.leader(agent).isPresent()) {
            return Optional.of(new Leader(agent));
        }
        // Raft's timeouts grow with the multiplier: a server waits up to 2 s for each unit, before and after a split
        // vote.
        Instant elected = now.lastElection(agent)
                .orElse(time)
                .plusSeconds(4L + 4L * replay.topology().raftMultiplier());
        Optional<Instant> nextChange = Optional.ofNullable(changes.ceiling(time));
        boolean lasted = state(elected).lastElection(agent).equals(now.lastElection(agent))
                && state(nextChange.orElse(time)).leader(agent).isEmpty();
        return lasted ? Optional.of(new NoLeader(agent)) : Optional.empty();
    }

    /** The jobs of which an allocation has begun to run, unless it was to end by itself. */
    private List<Running> running(ClusterState now) {
        Set<String> before = state(allocationsKnown).running().stream()
                .map(AllocationChanged::allocation)
                .collect(Collectors.toSet());
        return now.running().stream()
                .filter(allocation -> NameBindings.isStable(allocation)
                        && !brief.contains(allocation.allocation())
                        && !before.contains(allocation.allocation()))
                .map(AllocationChanged::job)
                .distinct()
                .map(job -> new Running(
                        job, now.allocations(job, ClusterState.RUNNING).size()))
                .toList();
    }

    /** When the cluster last changed between two times; the first if it did not. */
    Instant lastChange(Instant from, Instant to) {
        return states.lastChange(from, to);
    }

    /** When the user gave a command. On a busy host, Java takes about as long to start as the command then takes to connect. */
    static Instant typed(Step step) {
        return step.recorded()
                .started()
                .minusNanos(2 * step.recorded().observations().all().get(0).nanos())
                .minus(UNRECORDED_START);
    }

    /** Returns the pause in whole seconds; empty if it is no real pause. */
    static Optional<Duration> pause(Instant from, Instant to) {
        return Optional.of(Duration.ofSeconds(Duration.between(from, to).toSeconds()))
                .filter(time -> time.compareTo(REAL_PAUSE) >= 0);
    }

    private ClusterState state(Instant time) {
        return states.at(time);
    }
}
