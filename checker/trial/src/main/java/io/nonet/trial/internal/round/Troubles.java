package io.nonet.trial.internal.round;

import java.util.List;

/**
 * All periods of unplanned {@link Trouble} during one disturbance, or during the start of the jobs. There is at least one.
 *
 * @param begin of that time, on the timeline
 * @param all in the order in which it was seen
 */
public record Troubles(long begin, long end, List<Trouble> all) {
    public Troubles {
        all = List.copyOf(all);
    }

    /** Trouble of which nobody knows the time, as in the rounds that earlier releases have saved. */
    public static Troubles throughout(String words) {
        return new Troubles(0, 0, List.of(new Trouble(words, 0, 0, true)));
    }

    /** False for trouble {@link #throughout}. */
    public boolean isTimed() {
        return end > begin;
    }

    /** Describes the longest trouble. */
    public String words() {
        return all.stream()
                .reduce((one, next) -> next.to() - next.from() > one.to() - one.from() ? next : one)
                .orElseThrow()
                .words();
    }
}
