package io.nonet.reports.model;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Merges what a run has recorded with what its agents have logged. Every kind of run gets its leaders, members and restarts from here.
 * Pass it all lines of the logs first.
 */
final class AgentHistory implements NodeFiles.Lines {
    private final TimedObservation<?> first;
    private final Map<ClusterSystem, LoggedHistory> logs = new EnumMap<>(ClusterSystem.class);
    private final Set<String> sources = new HashSet<>();
    private final Absences machines = new Absences();
    private List<Absence> absences = List.of();

    /** @param first the run's first observation */
    AgentHistory(TimedObservation<?> first) {
        this.first = first;
        for (ClusterSystem system : ClusterSystem.values()) {
            logs.put(system, new LoggedHistory(system));
        }
    }

    @Override
    public void add(long nanos, String source, String line) {
        sources.add(source);
        machines.add(nanos, source, line);
        logs.values().forEach(log -> log.add(nanos, source, line));
    }

    /**
     * A fault is recorded once it is in place, which can be after its first effect. It is dated back to that. All else keeps its time.
     *
     * @param earliest a time at which its injection had not begun
     */
    TimedObservation<?> dated(TimedObservation<?> seen, long earliest) {
        if (!(seen.observation() instanceof Fault fault) || fault.stage() != FaultStage.INJECTED) {
            return seen;
        }
        long began = seen.nanos();
        for (LoggedHistory log : logs.values()) {
            began = Math.min(began, log.firstEffect(fault, earliest, seen.nanos()));
        }
        return at(began, fault);
    }

    /**
     * These observations and those that follow from the logs, in the order of time. Where the logs tell the leaders, they replace the leaders
     * that a test has seen now and then. Call it once.
     *
     * @param fromNanos when the cluster was ready for the run
     */
    List<TimedObservation<?>> merged(List<TimedObservation<?>> recorded, WorkByHand work, long fromNanos) {
        List<TimedObservation<?>> all = new ArrayList<>(recorded);
        all.removeIf(seen -> seen.observation() instanceof LeaderChanged change
                && change.seenBy().isEmpty()
                && isLogged(change.system()));
        all.sort(Comparator.comparingLong(TimedObservation::nanos));
        List<TimedObservation<Fault>> faults = new Observations(all).ofType(Fault.class);
        absences = machines.find(faults, work, fromNanos);
        for (LoggedHistory log : logs.values()) {
            absences.forEach(log::add);
            log.replay(faults, fromNanos, (nanos, change) -> all.add(at(nanos, change)));
        }
        all.sort(Comparator.comparingLong(TimedObservation::nanos));
        return all;
    }

    /** Those that {@link #merged} has found. */
    List<Absence> absences() {
        return absences;
    }

    /** The nodes that were servers at the launch, or have logged as such. */
    Set<String> servers(ClusterSystem system) {
        Set<String> servers = new TreeSet<>();
        Optional.ofNullable(logs.get(system)).ifPresent(log -> servers.addAll(log.servers()));
        ((RunStarted) first.observation())
                .nodes().stream()
                        .filter(node -> node.role().contains(Words.of(system) + "-server")
                                || node.role().startsWith("servers"))
                        .forEach(node -> servers.add(node.name()));
        return servers;
    }

    /**
     * The systems whose leader is not known after one of the merged observations. A server whose log is missing may lead while the others
     * tell of none. Without logs, nothing tells when a leader lost its office between a fault and the next leader that was seen.
     */
    Set<ClusterSystem> leadersUnknownAfter(List<TimedObservation<?>> merged, int index) {
        Set<ClusterSystem> systems = EnumSet.noneOf(ClusterSystem.class);
        Observation seen = merged.get(index).observation();
        if (seen instanceof LeaderChanged change) {
            if (change.leader().isEmpty()
                    && isLogged(change.system())
                    && lacksAServer(change.system(), merged.get(index).nanos())) {
                systems.add(change.system());
            }
        } else if (seen instanceof Fault fault && fault.stage() == FaultStage.INJECTED) {
            for (ClusterSystem system : ClusterSystem.values()) {
                if (!isLogged(system) && hasChanged(merged, index, system)) {
                    systems.add(system);
                }
            }
        }
        return systems;
    }

    /** Whether the leaders that were seen before and after an observation differ, or none was seen after it. */
    private static boolean hasChanged(List<TimedObservation<?>> merged, int index, ClusterSystem system) {
        Optional<LeaderChanged> before = nearest(merged, index, -1, system);
        Optional<LeaderChanged> after = nearest(merged, index, 1, system);
        return before.flatMap(LeaderChanged::leader).isPresent()
                && after.map(next -> next.leader().isPresent() && !next.equals(before.get()))
                        .orElse(true);
    }

    private static Optional<LeaderChanged> nearest(
            List<TimedObservation<?>> merged, int index, int direction, ClusterSystem system) {
        for (int at = index; at >= 0 && at < merged.size(); at += direction) {
            if (merged.get(at).observation() instanceof LeaderChanged change
                    && change.system() == system
                    && change.seenBy().isEmpty()) {
                return Optional.of(change);
            }
        }
        return Optional.empty();
    }

    private boolean isLogged(ClusterSystem system) {
        return Optional.ofNullable(logs.get(system))
                .filter(LoggedHistory::hasElection)
                .isPresent();
    }

    /** Whether the log of a server is missing at this time. */
    boolean lacksAServer(ClusterSystem system, long nanos) {
        Set<String> servers = servers(system);
        return servers.stream().anyMatch(node -> !sources.contains(node + "/" + Words.of(system)))
                || absences.stream()
                        .anyMatch(absence -> absence.cause() == Absence.Cause.UNSEEN
                                && absence.covers(nanos)
                                && servers.contains(absence.node()));
    }

    private TimedObservation<?> at(long nanos, Observation seen) {
        return new TimedObservation<>(first.time().plusNanos(nanos - first.nanos()), nanos, seen);
    }

    /** All observations in the order of time, with those that follow from the agents' logs. */
    List<TimedObservation<?>> with(WorkByHand work) {
        return merged(work.observations(this::dated), work, work.launchNanos());
    }
}
