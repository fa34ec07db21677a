package io.nonet.reports.model;

import io.nonet.reports.model.Lane.Bar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/** Lays bars over lanes, for the times in which a lane's last state did not hold or is not known. */
final class Covers {
    private Covers() {}

    /**
     * Returns the lane with each cover in place of the parts of its bars that lie beneath. Later covers lie on top. A lane gets no longer.
     *
     * @param hides given a cover and a bar
     */
    static Lane over(Lane lane, List<Bar> covers, BiPredicate<Bar, Bar> hides) {
        List<Bar> bars = lane.bars();
        for (Bar cover : covers) {
            List<Bar> next = new ArrayList<>();
            for (Bar bar : bars) {
                long from = Math.max(bar.fromNanos(), cover.fromNanos());
                long to = Math.min(bar.toNanos(), cover.toNanos());
                if (from < to && hides.test(cover, bar)) {
                    add(next, bar, bar.fromNanos(), from);
                    add(next, cover, from, to);
                    add(next, bar, to, bar.toNanos());
                } else {
                    next.add(bar);
                }
            }
            bars = next;
        }
        return new Lane(lane.name(), bars, lane.quiet());
    }

    /** The times that each of these lists has a bar for, with the words of the last list; none if there is no list. */
    static List<Bar> common(List<List<Bar>> lists) {
        List<Bar> common = lists.isEmpty() ? List.of() : lists.getFirst();
        for (List<Bar> bars : lists) {
            List<Bar> next = new ArrayList<>();
            for (Bar earlier : common) {
                for (Bar bar : bars) {
                    add(
                            next,
                            bar,
                            Math.max(earlier.fromNanos(), bar.fromNanos()),
                            Math.min(earlier.toNanos(), bar.toNanos()));
                }
            }
            next.sort(Comparator.comparingLong(Bar::fromNanos));
            common = next;
        }
        return common;
    }

    /** Adds a part of a bar, unless it is empty. It lengthens the last bar if that says the same. */
    private static void add(List<Bar> bars, Bar like, long from, long to) {
        if (from >= to) {
            return;
        }
        boolean continues = !bars.isEmpty()
                && bars.getLast().toNanos() == from
                && bars.getLast().detail().equals(like.detail());
        long begun = continues ? bars.removeLast().fromNanos() : from;
        bars.add(new Bar(begun, to, like.tone(), like.label(), like.detail(), like.count()));
    }
}
