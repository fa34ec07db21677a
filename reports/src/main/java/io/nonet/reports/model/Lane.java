package io.nonet.reports.model;

import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A row of the timeline: the states of one node, job, fault or the like over the whole run.
 *
 * @param name untrusted text
 * @param bars in the order in which they start
 * @param quiet whether nothing happened to it except its start
 */
public record Lane(String name, List<Bar> bars, boolean quiet) {
    /**
     * A state or an event in a lane.
     *
     * @param fromNanos since the run began
     * @param toNanos the same as {@code fromNanos} for an event
     * @param label a word or two
     * @param detail a sentence; untrusted text
     * @param count the number of changes that it stands for; more than 1 if several were merged into this bar
     */
    public record Bar(long fromNanos, long toNanos, Tone tone, String label, String detail, int count) {
        private static final int MAX_LABEL = 80;
        private static final int MAX_DETAIL = 240;

        public Bar {
            label = Words.shortened(label, MAX_LABEL);
            detail = Words.shortened(detail, MAX_DETAIL);
            if (toNanos < fromNanos) {
                throw new IllegalArgumentException("expected an end after " + fromNanos + " ns, but was " + toNanos);
            }
        }

        Bar(long fromNanos, long toNanos, Tone tone, String label, String detail) {
            this(fromNanos, toNanos, tone, label, detail, 1);
        }

        /** The bar in words, for tooltips and screen readers. */
        public String describe() {
            String time = toNanos == fromNanos
                    ? "at " + Words.at(fromNanos)
                    : Words.at(fromNanos) + " to " + Words.at(toNanos) + ", " + Words.length(toNanos - fromNanos);
            return time + ": " + detail;
        }

        /** Merges both into one bar with the more serious tone. */
        Bar merged(Bar later) {
            int both = count + later.count;
            long end = Math.max(toNanos, later.toNanos);
            Tone worse = tone.compareTo(later.tone) >= 0 ? tone : later.tone;
            return new Bar(fromNanos, end, worse, both + " changes", "the worst: " + Words.of(worse), both);
        }
    }

    /**
     * Lanes of one kind.
     *
     * @param leftOut the number of lanes that there was no room for
     */
    public record LaneGroup(String name, List<Lane> lanes, int leftOut) {
        public List<Lane> eventful() {
            return lanes.stream().filter(lane -> !lane.quiet()).toList();
        }

        public List<Lane> quiet() {
            return lanes.stream().filter(Lane::quiet).toList();
        }

        /** The label of the folded quiet lanes, such as {@code 22 nodes and agents: no change}. */
        public String quietLabel() {
            return quiet().size() + " " + name.toLowerCase(Locale.ROOT) + ": no change";
        }
    }

    /** Builds a lane from changes of state. It merges neighbouring bars when there are too many. */
    static final class LaneBuilder {
        private static final int MAX_BARS = 400;

        private final String name;
        private List<Bar> bars = new ArrayList<>();
        /** The current state, whose end is not known yet. */
        private @Nullable Bar open;

        LaneBuilder(String name) {
            this.name = name;
        }

        /** A new state begins, and the current one ends. */
        void change(long nanos, Tone tone, String label, String detail) {
            end(nanos);
            open = new Bar(nanos, nanos, tone, label, detail);
        }

        private void end(long nanos) {
            if (open != null) {
                Bar last = open;
                open = null;
                add(new Bar(
                        last.fromNanos(), Math.max(nanos, last.fromNanos()), last.tone(), last.label(), last.detail()));
            }
        }

        /** The current state ends with this event. */
        void endAs(long nanos, Tone tone, String label, String detail) {
            end(nanos);
            add(new Bar(nanos, nanos, tone, label, detail));
        }

        void add(Bar bar) {
            bars.add(bar);
            if (bars.size() > 2 * MAX_BARS) {
                bars = merged(bars, MAX_BARS);
            }
        }

        /** Returns the bars that have ended. */
        List<Bar> bars() {
            return List.copyOf(bars);
        }

        /** Marks one of the {@link #bars} as failed. */
        void fail(Bar bar, String detail) {
            bars.set(bars.lastIndexOf(bar), new Bar(bar.fromNanos(), bar.toNanos(), Tone.FAILED, bar.label(), detail));
        }

        /** The bar that was added last; there must be one. */
        Bar last() {
            return bars.getLast();
        }

        Lane build(long endNanos) {
            end(endNanos);
            bars.sort(Comparator.comparingLong(Bar::fromNanos));
            return new Lane(name, bars, false);
        }

        /** Builds those lanes that have a bar. */
        static List<Lane> build(Collection<LaneBuilder> lanes, long endNanos) {
            return lanes.stream()
                    .map(lane -> lane.build(endNanos))
                    .filter(lane -> !lane.bars().isEmpty())
                    .toList();
        }

        /** Merges neighbours until there are at most {@code max} bars. */
        static List<Bar> merged(List<Bar> bars, int max) {
            if (bars.size() <= max) {
                return bars;
            }
            List<Bar> pairs = new ArrayList<>();
            for (int at = 0; at < bars.size(); at += 2) {
                pairs.add(at + 1 < bars.size() ? bars.get(at).merged(bars.get(at + 1)) : bars.get(at));
            }
            return merged(pairs, max);
        }

        /** Merges bars in the fullest lanes until all lanes together have at most {@code max} bars. */
        static List<LaneGroup> limited(List<LaneGroup> groups, int max) {
            List<LaneGroup> limited = groups;
            for (int size = MAX_BARS; size > 1 && bars(limited) > max; size /= 2) {
                int perLane = size;
                limited = limited.stream().map(group -> merged(group, perLane)).toList();
            }
            return limited;
        }

        private static LaneGroup merged(LaneGroup group, int perLane) {
            List<Lane> lanes = group.lanes().stream()
                    .map(lane -> new Lane(lane.name(), merged(lane.bars(), perLane), lane.quiet()))
                    .toList();
            return new LaneGroup(group.name(), lanes, group.leftOut());
        }

        private static int bars(List<LaneGroup> groups) {
            return groups.stream()
                    .flatMap(group -> group.lanes().stream())
                    .mapToInt(lane -> lane.bars().size())
                    .sum();
        }
    }

    /** The colour of a bar; the later in this list, the more it deserves attention. */
    public enum Tone {
        UNKNOWN,
        /** Ended as expected. */
        DONE,
        UP,
        /** The elected leader. */
        LEADER,
        STARTING,
        /** A fault that was healed, while its recovery is not proved yet. */
        HEALED,
        DRAINED,
        /** A fault whose effect is not proved yet, or a step without an end. */
        UNPROVED,
        FROZEN,
        DOWN,
        FAULT,
        FAILED
    }
}
