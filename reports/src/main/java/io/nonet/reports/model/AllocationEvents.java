package io.nonet.reports.model;

import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.reports.model.ClusterOutcome.Event;
import io.nonet.reports.model.ClusterOutcome.Kind;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells which allocations were lost, failed or had to move, and what replaced them. */
final class AllocationEvents {
    /** Allocations of a job that meet the same fate within this time are one event. */
    private static final long TOGETHER_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final int MAX_NAMED = 3;
    private static final int SHORT_ID = 8;
    private static final int MAX_CAUSE_LENGTH = 160;

    /** The types of a task's events that tell why it ended. */
    private static final Pattern CAUSE =
            Pattern.compile("(?s)(Terminated|Driver Failure|Setup Failure|Failed \\w[\\w ]*|Task hook failed): .*");

    private record Fate(Kind kind, long nanos, AllocationChanged allocation) {}

    /** By allocation, each only with the first thing that befell it. */
    private final Map<String, Fate> fates = new LinkedHashMap<>();

    /** The first state of each replacement, by the allocation that it replaces. */
    private final Map<String, AllocationChanged> replacements = new HashMap<>();

    private final Map<String, Long> runningSince = new HashMap<>();
    private final Set<String> reconnected = new HashSet<>();

    /** By the short id. */
    private final Map<String, String> causes = new HashMap<>();

    private final Set<String> draining = new HashSet<>();

    /** @param seen in the order of time */
    AllocationEvents(Observations seen) {
        for (TimedObservation<?> timed : seen.all()) {
            if (timed.observation() instanceof AllocationChanged change) {
                add(timed.nanos(), change);
            } else if (timed.observation() instanceof NodeRegistered node && node.draining()) {
                draining.add(node.node());
            } else if (timed.observation() instanceof NodeRegistered node && node.eligible()) {
                // A drain counts until then, since one that is forced ends before its allocations are stopped.
                draining.remove(node.node());
            } else if (timed.observation() instanceof LogLine line
                    && CAUSE.matcher(line.text()).matches()) {
                // The source of a task's event is the allocation's name, its short id, and the task.
                causes.put(line.service().replaceFirst("(?s).*?] (\\w+) .*", "$1"), line.text());
            }
        }
    }

    private void add(long nanos, AllocationChanged change) {
        String id = change.allocation();
        change.previous().ifPresent(previous -> replacements.putIfAbsent(previous, change));
        Fate earlier = fates.get(id);
        boolean wasDisconnected = earlier != null && earlier.kind() == Kind.ALLOCATIONS_DISCONNECTED;
        if (change.clientStatus().equals("running")) {
            runningSince.putIfAbsent(id, nanos);
            if (wasDisconnected && change.desiredStatus().equals("run")) {
                reconnected.add(id);
            }
        }
        Optional<Kind> kind = kind(change);
        if (kind.isPresent() && (earlier == null || (wasDisconnected && kind.get() == Kind.ALLOCATIONS_LOST))) {
            fates.put(id, new Fate(kind.get(), nanos, change));
        }
    }

    private Optional<Kind> kind(AllocationChanged change) {
        return switch (change.clientStatus()) {
            case "lost" -> Optional.of(Kind.ALLOCATIONS_LOST);
            case "unknown" -> Optional.of(Kind.ALLOCATIONS_DISCONNECTED);
            case "failed" -> Optional.of(Kind.ALLOCATIONS_FAILED);
            default ->
                change.desiredStatus().equals("run")
                        ? Optional.empty()
                        : Optional.of(
                                draining.contains(change.node())
                                        ? Kind.ALLOCATIONS_DRAINED
                                        : Kind.ALLOCATIONS_REPLACED);
        };
    }

    /** An allocation that was merely stopped, as with its job, is no event. */
    List<Event> events() {
        List<List<Fate>> groups = new ArrayList<>();
        Map<List<Object>, List<Fate>> latest = new HashMap<>();
        List<Fate> inOrder = new ArrayList<>(fates.values());
        inOrder.sort(Comparator.comparingLong(Fate::nanos));
        for (Fate fate : inOrder) {
            if (fate.kind() == Kind.ALLOCATIONS_REPLACED && !isReplaced(fate)) {
                continue;
            }
            List<Object> key = List.of(fate.kind(), fate.allocation().job());
            List<Fate> group = latest.get(key);
            if (group == null || fate.nanos() - group.get(0).nanos() > TOGETHER_NANOS) {
                group = new ArrayList<>();
                groups.add(group);
                latest.put(key, group);
            }
            group.add(fate);
        }
        return groups.stream().map(this::event).toList();
    }

    private boolean isReplaced(Fate fate) {
        return replacements.containsKey(fate.allocation().allocation());
    }

    private Event event(List<Fate> group) {
        Fate first = group.get(0);
        String were = group.size() == 1 ? "was " : "were ";
        String verb = switch (first.kind()) {
            case ALLOCATIONS_LOST -> were + "lost";
            case ALLOCATIONS_DISCONNECTED -> were + "disconnected";
            case ALLOCATIONS_FAILED -> "failed";
            case ALLOCATIONS_DRAINED -> were + "stopped on a drained client";
            default -> were + "stopped and replaced";
        };
        String job = first.allocation().job();
        String what = Words.amount(group.size(), "allocations") + " of " + job + " " + verb + ": "
                + group.stream().limit(MAX_NAMED).map(this::describe).collect(Collectors.joining("; "));
        if (group.size() > MAX_NAMED) {
            long replaced =
                    group.stream().skip(MAX_NAMED).filter(this::isReplaced).count();
            what += "; and " + (group.size() - MAX_NAMED) + " more, " + replaced + " of them replaced";
        }
        return Event.at(first.kind(), job, group.size(), first.nanos(), what + ".");
    }

    private String describe(Fate fate) {
        String id = fate.allocation().allocation();
        String cause = fate.kind() == Kind.ALLOCATIONS_FAILED ? causes.get(shortId(id)) : null;
        String words = name(fate.allocation())
                + (cause == null ? "" : " (" + Words.shortened(cause, MAX_CAUSE_LENGTH) + ")")
                + (reconnected.contains(id) ? ", which came back" : "");
        AllocationChanged next = replacements.get(id);
        if (next == null) {
            return words + ", with no replacement in the record";
        }
        Long running = runningSince.get(next.allocation());
        return words + ", replaced by " + name(next)
                + (running == null ? " (not seen running)" : " (running at " + Words.seconds(running) + ")");
    }

    private static String name(AllocationChanged allocation) {
        return shortId(allocation.allocation()) + " on " + allocation.node();
    }

    private static String shortId(String id) {
        return id.substring(0, Math.min(id.length(), SHORT_ID));
    }
}
