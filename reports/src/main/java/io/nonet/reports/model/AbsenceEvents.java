package io.nonet.reports.model;

import io.nonet.reports.model.Absence.Cause;
import io.nonet.reports.model.ClusterOutcome.Event;
import io.nonet.reports.model.ClusterOutcome.Kind;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Tells when machines were off or paused. */
final class AbsenceEvents {
    /** Machines that go and come back within this time of each other, for the same cause, are one event. */
    private static final long TOGETHER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int MAX_NAMED = 3;

    private AbsenceEvents() {}

    /**
     * @param absences in the order in which they began
     * @param nodes those of the launch
     * @param savedNanos when the logs were last saved
     */
    static List<Event> of(List<Absence> absences, List<String> nodes, long savedNanos) {
        List<List<Absence>> groups = new ArrayList<>();
        for (Absence absence : absences) {
            if (absence.cause() != Cause.UNSEEN) {
                groups.stream()
                        .filter(group -> group.stream().allMatch(other -> isTogether(other, absence)))
                        .findFirst()
                        .ifPresentOrElse(
                                group -> group.add(absence), () -> groups.add(new ArrayList<>(List.of(absence))));
            }
        }
        return groups.stream().map(group -> event(group, nodes, savedNanos)).toList();
    }

    private static boolean isTogether(Absence earlier, Absence later) {
        return earlier.cause() == later.cause()
                && earlier.covers(later.fromNanos())
                && (later.fromNanos() - earlier.fromNanos() <= TOGETHER_NANOS
                        || !later.cause().isCertain())
                && Math.abs(later.toNanos() - earlier.toNanos()) <= TOGETHER_NANOS;
    }

    /** Its time is that in which all of the group were absent. */
    private static Event event(List<Absence> group, List<String> nodes, long savedNanos) {
        List<String> names = group.stream().map(Absence::node).sorted().toList();
        String subject = String.join(", ", names);
        String were = machines(names, nodes) + (names.size() == 1 ? " was " : " were ");
        long from = group.getLast().fromNanos();
        long back = group.stream().mapToLong(Absence::toNanos).min().orElseThrow();
        OptionalLong to = back == Absence.END ? OptionalLong.empty() : OptionalLong.of(back);
        Cause cause = group.getFirst().cause();
        if (cause == Cause.FOUND_DOWN) {
            String text = "At " + Words.seconds(savedNanos) + " " + were
                    + "down, with no fault or nonet stop as the cause. The last sign of" + " life is from "
                    + Words.seconds(from) + ", and the time since then is unknown.";
            return new Event(Kind.MACHINES_OFF, subject, names.size(), savedNanos, to, text, List.of());
        }
        String what = switch (cause) {
            case STOPPED -> "off, stopped by nonet stop.";
            case PAUSED -> "paused, as when a host sleeps.";
            default -> "off, with no fault or nonet stop as the cause.";
        };
        Kind kind = cause == Cause.PAUSED ? Kind.MACHINES_PAUSED : Kind.MACHINES_OFF;
        String text =
                Event.during(kind, subject, from, to, savedNanos, were + what).text();
        return new Event(kind, subject, names.size(), from, to, text, List.of());
    }

    private static String machines(List<String> names, List<String> nodes) {
        if (names.size() == 1) {
            return "the machine " + names.getFirst();
        }
        if (names.containsAll(nodes)) {
            return "all " + names.size() + " machines";
        }
        return names.size() > MAX_NAMED ? names.size() + " machines" : "the machines " + String.join(", ", names);
    }
}
