package io.nonet.chaos.internal.schedule;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.internal.schedule.Schedule.Entry;
import io.nonet.chaos.link.internal.LinkProof;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Generates random schedules. The same parameters and the same seed give the same schedule on every JVM.
 *
 * @param total the length of the schedule, until all faults are healed; at least 10 s
 * @param overlap the maximum number of faults at the same time, from 1 to 10
 */
public record ScheduleGenerator(Topology topology, Duration total, Weights weights, int overlap) {
    /** The shortest schedule: long enough for the latest start and the shortest duration of the first fault. */
    public static final Duration SHORTEST = Duration.ofSeconds(10);

    private static final int MOST_OVERLAP = 10;
    /** Milliseconds between the starts of two faults. Injecting and proving a fault takes one or two seconds. */
    private static final int LEAST_GAP = 1_000;

    private static final int MOST_GAP = 5_000;
    /** Milliseconds that a fault lasts: longer than all election time-outs at the Raft multiplier 1, so that agents notice it. */
    private static final int LEAST_DURATION = 5_000;

    private static final int MOST_DURATION = 20_000;
    /** How many faults to draw for one start. If none of them can be added, the schedule goes on with the next start. */
    private static final int MOST_DRAWS = 50;

    /** @throws TopologyException if the length or the overlap is out of range */
    public ScheduleGenerator {
        requireNonNull(topology, "topology");
        requireNonNull(weights, "weights");
        if (total.compareTo(SHORTEST) < 0) {
            throw new TopologyException(
                    "length of a schedule",
                    "at least " + SHORTEST.toSeconds() + " s",
                    total.toMillis() / 1000.0 + " s");
        }
        if (overlap < 1 || overlap > MOST_OVERLAP) {
            throw new TopologyException(
                    "faults at the same time", "from 1 to " + MOST_OVERLAP, Integer.toString(overlap));
        }
    }

    /** Generates the schedule for a seed; never empty. */
    public Schedule generate(long seed) {
        SeededRandom random = new SeededRandom(seed);
        List<Entry> entries = new ArrayList<>();
        Duration at = Duration.ZERO;
        while (true) {
            at = at.plusMillis(random.between(LEAST_GAP, MOST_GAP));
            at = whenFree(entries, at);
            Duration left = total.minus(at);
            if (left.compareTo(Duration.ofMillis(LEAST_DURATION)) < 0) {
                return new Schedule(seed, entries);
            }
            drawEntry(random, entries, at, left).ifPresent(entries::add);
        }
    }

    /** The first time from this one on at which another fault may begin without exceeding the overlap. */
    private Duration whenFree(List<Entry> entries, Duration at) {
        List<Duration> ends = entries.stream()
                .map(Entry::end)
                .filter(end -> end.compareTo(at) > 0)
                .sorted(Comparator.reverseOrder())
                .toList();
        return ends.size() < overlap ? at : ends.get(overlap - 1);
    }

    /** Draws a fault that can be added to these entries; empty if none was found. */
    private Optional<Entry> drawEntry(SeededRandom random, List<Entry> entries, Duration at, Duration left) {
        Overlaps overlaps = new Overlaps(topology);
        for (int i = 0; i < MOST_DRAWS; i++) {
            Duration duration = Duration.ofMillis(random.between(LEAST_DURATION, MOST_DURATION));
            Duration lasts = duration.compareTo(left) < 0 ? duration : left;
            Entry entry = new Entry(at, lasts, weights.draw(random).draw(random, topology));
            if (hasEffect(entry.fault()) && overlaps.problem(entries, entry).isEmpty()) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Without Consul, many pairs of nodes have no link, or none for datagrams. */
    private boolean hasEffect(Fault fault) {
        return !(fault instanceof NetworkFault network)
                || LinkProof.unseen(topology, network.links()).isEmpty();
    }
}
