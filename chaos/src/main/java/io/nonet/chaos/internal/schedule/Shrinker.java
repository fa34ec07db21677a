package io.nonet.chaos.internal.schedule;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.internal.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds a smaller schedule that still fails. It removes faults by delta debugging (ddmin: Zeller, Hildebrandt, Simplifying and Isolating
 * Failure-Inducing Input, 2002), then halves the durations of the others, and repeats this until nothing changes.
 *
 * <p>No schedule is tried twice. If a schedule fails only sometimes, the first result counts.
 */
public final class Shrinker {
    /** Shorter faults would make no difference, because proving a fault already takes about as long. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final Predicate<Schedule> stillFails;
    private final int limit;
    /** Whether each schedule failed that was tried, and the original one. */
    private final Map<Schedule, Boolean> tried = new HashMap<>();

    private Schedule smallest;
    private boolean exhausted;

    private Shrinker(Schedule failing, Predicate<Schedule> stillFails, int limit) {
        this.smallest = requireNonNull(failing, "failing");
        this.stillFails = requireNonNull(stillFails, "stillFails");
        this.limit = limit;
        tried.put(failing, true);
    }

    /**
     * The result of shrinking.
     *
     * @param schedule the smallest schedule that failed; empty if the failure also happens without faults
     * @param attempts the number of schedules that were tried
     * @param minimal whether every single fault is needed; false if the limit was reached before this was known
     */
    public record Shrunk(Schedule schedule, int attempts, boolean minimal) {
        public Shrunk {
            requireNonNull(schedule, "schedule");
        }
    }

    /**
     * Shrinks a schedule that has failed.
     *
     * @param stillFails runs a smaller schedule and returns whether it fails in the same way
     * @param limit the maximum number of schedules to try
     */
    public static Shrunk shrink(Schedule failing, Predicate<Schedule> stillFails, int limit) {
        Shrinker shrinker = new Shrinker(failing, stillFails, limit);
        // If the schedule also fails without faults, removing them one by one would wrongly blame the last one.
        if (!shrinker.failsWith(List.of())) {
            do {
                shrinker.dropEntries();
            } while (shrinker.shorten());
        }
        return new Shrunk(shrinker.smallest, shrinker.tried.size() - 1, !shrinker.exhausted);
    }

    /** Removes entries until the schedule would not fail without any single one of them, or the limit is reached. */
    private void dropEntries() {
        int parts = 2;
        while (smallest.entries().size() > 1) {
            List<Entry> all = smallest.entries();
            parts = Math.min(parts, all.size());
            if (reduce(all, parts, true)) {
                parts = 2;
            } else if (reduce(all, parts, false)) {
                parts = Math.max(parts - 1, 2);
            } else if (parts < all.size()) {
                parts = parts * 2;
            } else {
                return;
            }
        }
    }

    /**
     * Splits the entries into parts, and tries a schedule for each part until one fails.
     *
     * @param keepOnePart whether to try one part alone, instead of all other parts
     * @return whether one failed, which then is the smallest
     */
    private boolean reduce(List<Entry> all, int parts, boolean keepOnePart) {
        for (int i = 0; i < parts; i++) {
            List<Entry> rest = new ArrayList<>(all);
            List<Entry> part = rest.subList(all.size() * i / parts, all.size() * (i + 1) / parts);
            List<Entry> only = List.copyOf(part);
            part.clear();
            if (failsWith(keepOnePart ? only : rest)) {
                return true;
            }
        }
        return false;
    }

    /** Halves the durations of faults as long as the schedule fails; returns whether any became shorter. */
    private boolean shorten() {
        boolean changed = false;
        for (int i = 0; i < smallest.entries().size(); i++) {
            while (halve(i)) {
                changed = true;
            }
        }
        return changed;
    }

    private boolean halve(int index) {
        Entry entry = smallest.entries().get(index);
        Duration half = Duration.ofMillis(entry.lasts().toMillis() / 2);
        if (half.compareTo(SHORTEST) < 0) {
            return false;
        }
        List<Entry> entries = new ArrayList<>(smallest.entries());
        entries.set(index, new Entry(entry.at(), half, entry.fault()));
        return failsWith(entries);
    }

    /** Whether a schedule with these entries fails; if so, it becomes the smallest. Runs it only if it is new and the limit allows it. */
    private boolean failsWith(List<Entry> entries) {
        Schedule smaller = new Schedule(smallest.seed(), entries);
        if (!tried.containsKey(smaller) && tried.size() > limit) {
            exhausted = true;
            return false;
        }
        boolean fails = tried.computeIfAbsent(smaller, stillFails::test);
        if (fails) {
            smallest = smaller;
        }
        return fails;
    }
}
