package io.nonet.reports.model;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.State;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.LoggedEvent;
import io.nonet.reports.model.Absence.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Finds each {@link Absence} of a run. Pass it all lines of the logs first. */
final class Absences implements NodeFiles.Lines {
    /** A machine notes its time in whole seconds, once a second. */
    private static final long PULSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** As the machines have logged them. Each agent's log has the same. */
    private final Set<Absence> logged = new LinkedHashSet<>();

    /** The times of all lines, by node. */
    private final Map<String, NavigableSet<Long>> signsOfLife = new HashMap<>();

    @Override
    public void add(long nanos, String source, String line) {
        String node = source.substring(0, Math.max(0, source.indexOf('/')));
        signsOfLife.computeIfAbsent(node, _ -> new TreeSet<>()).add(nanos);
        LoggedEvent.ABSENCE.matcher(line).results().forEach(found -> {
            Cause cause = found.group(1).equals("off") ? Cause.OFF : Cause.PAUSED;
            logged.add(
                    new Absence(node, cause, nanos - TimeUnit.SECONDS.toNanos(Long.parseLong(found.group(2))), nanos));
        });
    }

    /**
     * Returns them in the order in which they began.
     *
     * @param readyNanos when the cluster was ready for the run
     */
    List<Absence> find(List<TimedObservation<Fault>> faults, WorkByHand work, long readyNanos) {
        List<Absence> all = new ArrayList<>();
        for (Absence told : logged) {
            long from = Math.max(told.fromNanos(), lastSign(told.node(), told.toNanos(), readyNanos));
            if (from < told.toNanos() && !isPoweredOff(told.node(), faults, from, told.toNanos())) {
                boolean isStopped = told.cause() == Cause.OFF && work.stopAt(from, PULSE_NANOS);
                all.add(new Absence(told.node(), isStopped ? Cause.STOPPED : told.cause(), from, told.toNanos()));
            }
        }
        if (!work.isEmpty()) {
            Set<String> nodes = new LinkedHashSet<>(work.nodes());
            nodes.addAll(new TreeSet<>(signsOfLife.keySet()));
            nodes.forEach(node -> atTheEnd(node, faults, work, readyNanos).ifPresent(all::add));
        }
        all.sort(Comparator.comparingLong(Absence::fromNanos));
        return all;
    }

    /** A machine tells of its absence only once it is back. Until then there is what Nonet found when it saved the logs. */
    private Optional<Absence> atTheEnd(
            String node, List<TimedObservation<Fault>> faults, WorkByHand work, long readyNanos) {
        long lastSign = lastSign(node, Absence.END, readyNanos);
        long saved = work.savedNanos().orElse(readyNanos);
        Optional<State> found = work.stateWhenSaved(node, Optional.empty());
        if (found.equals(Optional.of(State.DOWN)) && !work.goesOnAfterSaving()) {
            if (isPoweredOff(node, faults, saved, saved)) {
                return Optional.empty();
            }
            OptionalLong stop = work.firstStopAfter(lastSign);
            return Optional.of(
                    stop.isPresent()
                            ? new Absence(node, Cause.STOPPED, Math.max(lastSign, stop.getAsLong()), Absence.END)
                            : new Absence(node, Cause.FOUND_DOWN, lastSign, Absence.END));
        }
        if (found.isPresent() || !work.hasLogs(node)) {
            return Optional.of(new Absence(node, Cause.UNSEEN, lastSign, Absence.END));
        }
        return work.goesOnAfterSaving()
                ? Optional.of(new Absence(node, Cause.UNSEEN, saved, Absence.END))
                : Optional.empty();
    }

    /** It is after {@code readyNanos}, since all machines ran then. */
    private long lastSign(String node, long beforeNanos, long readyNanos) {
        Long last = signsOfLife.getOrDefault(node, new TreeSet<>()).lower(beforeNanos);
        return Math.max(readyNanos + 1, last == null ? 0 : last);
    }

    /** Whether a fault had cut the machine's power during a part of this time. */
    private static boolean isPoweredOff(String node, List<TimedObservation<Fault>> faults, long from, long to) {
        boolean isOff = false;
        for (TimedObservation<Fault> seen : faults) {
            Fault fault = seen.observation();
            if (fault.kind().equals(FaultReport.POWER_CUT) && fault.targets().contains(node)) {
                if (fault.stage() == FaultStage.INJECTED && seen.nanos() <= to) {
                    isOff = true;
                } else if (fault.stage() == FaultStage.HEALED && seen.nanos() <= from) {
                    isOff = false;
                }
            }
        }
        return isOff;
    }
}
