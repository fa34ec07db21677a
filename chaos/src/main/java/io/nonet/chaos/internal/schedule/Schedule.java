package io.nonet.chaos.internal.schedule;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A list of faults with their times, for {@link Nemesis}.
 *
 * @param seed the seed that it was generated from; a shrunk schedule keeps the seed of the original one
 * @param entries the faults, in the order in which they begin; may be empty
 */
public record Schedule(long seed, List<Entry> entries) {
    public Schedule {
        entries = List.copyOf(entries);
        for (int i = 1; i < entries.size(); i++) {
            if (entries.get(i).at().compareTo(entries.get(i - 1).at()) < 0) {
                throw new IllegalArgumentException("entries: expected in the order in which they begin, but number "
                        + (i + 1) + " begins before number " + i);
            }
        }
    }

    /**
     * A fault with its time.
     *
     * @param at when it is injected, from the start of the schedule; from 0 to a day
     * @param lasts how long it stays in place; more than 0, and at most a day
     */
    public record Entry(Duration at, Duration lasts, Fault fault) {
        private static final Duration MOST = Duration.ofDays(1);

        public Entry {
            requireNonNull(at, "at");
            requireNonNull(lasts, "lasts");
            requireNonNull(fault, "fault");
            if (at.isNegative()) {
                throw new IllegalArgumentException("at: expected 0 or more, but was [" + at + "]");
            }
            if (at.compareTo(MOST) > 0 || lasts.compareTo(MOST) > 0) {
                throw new IllegalArgumentException(
                        "at, lasts: expected at most a day, but were [" + at + "] and [" + lasts + "]");
            }
            if (lasts.isNegative() || lasts.isZero()) {
                throw new IllegalArgumentException("lasts: expected more than 0, but was [" + lasts + "]");
            }
        }

        /** When it is healed, from the start of the schedule. */
        public Duration end() {
            return at.plus(lasts);
        }
    }

    /** The begin or the end of an entry. */
    record Step(Duration at, Entry entry, boolean begins) {}

    /**
     * The begins and ends of all entries, in order. At the same time, ends come before begins, and faults that began last end first. So a
     * fault that began during another one ends before it.
     */
    List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (Entry entry : entries) {
            // Sorting by time keeps this order among steps at the same time.
            steps.add(0, new Step(entry.end(), entry, false));
            steps.add(new Step(entry.at(), entry, true));
        }
        steps.sort(Comparator.comparing(Step::at));
        return steps;
    }
}
