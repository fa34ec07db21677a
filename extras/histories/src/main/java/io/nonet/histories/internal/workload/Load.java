package io.nonet.histories.internal.workload;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.nonet.cluster.internal.LongestGap;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observations;
import io.nonet.observe.Outcome;
import io.nonet.observe.TimedObservation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Counts the calls of the workload's clients and their results, before and during faults.
 *
 * @param before calls before the first fault
 * @param meanwhile calls while a fault with a verified effect was active
 * @param windows the calls during each single fault, in the order in which the faults were healed
 * @param longestGap the longest time between two acknowledged calls of any clients
 */
public record Load(Counted before, Counted meanwhile, List<Window> windows, Duration longestGap) {
    public Load {
        requireNonNull(before, "before");
        requireNonNull(meanwhile, "meanwhile");
        windows = List.copyOf(windows);
        requireNonNull(longestGap, "longestGap");
    }

    /** The number of calls by result. */
    public record Counted(long acknowledged, long failed, long unknown) {
        @Override
        public String toString() {
            return acknowledged + " acknowledged, " + failed + " refused, " + unknown + " without an answer";
        }
    }

    /**
     * The calls during one fault.
     *
     * @param fault the fault's id, kind and targets
     * @param length the time from the verification of its effect until it was healed
     */
    public record Window(String fault, Duration length, Counted calls) {
        public Window {
            requireNonNull(fault, "fault");
            requireNonNull(length, "length");
            requireNonNull(calls, "calls");
        }

        @Override
        public String toString() {
            return fault + " was active for " + length.toMillis() / 1000.0 + " s";
        }
    }

    /** Says where fewer calls were acknowledged than this minimum, before or during the faults; empty if nowhere. */
    public List<String> below(long floor) {
        return Stream.of(Map.entry("before", before), Map.entry("during", meanwhile))
                .filter(calls -> calls.getValue().acknowledged() < floor)
                .map(calls -> "expected %d acknowledged calls %s the faults, found %d"
                        .formatted(floor, calls.getKey(), calls.getValue().acknowledged()))
                .toList();
    }

    /**
     * The faults during which no call was acknowledged, so the run proves nothing about them. Some faults always have this effect,
     * such as a partition that leaves no majority.
     */
    public List<String> silent() {
        return windows.stream()
                .filter(window -> window.calls().acknowledged() == 0)
                .map(Window::fault)
                .toList();
    }

    /** Counts the calls with this key prefix. */
    static Load of(Observations seen, String keys) {
        List<Request> requests = requests(seen, keys);
        long start = requests.stream().mapToLong(Request::startNanos).min().orElse(0);
        long first = seen.ofType(Fault.class).stream()
                .mapToLong(TimedObservation::nanos)
                .filter(nanos -> nanos >= start)
                .min()
                .orElse(Long.MAX_VALUE);
        // By the id of a fault: when its effect was verified.
        Map<String, Long> proved = new HashMap<>();
        List<Predicate<Request>> periods = new ArrayList<>();
        List<Window> windows = new ArrayList<>();
        for (TimedObservation<Fault> event : seen.ofType(Fault.class)) {
            Fault fault = event.observation();
            if (fault.stage() == FaultStage.PROVED) {
                proved.put(fault.id(), event.nanos());
            } else if (fault.stage() == FaultStage.HEALED) {
                Long from = proved.remove(fault.id());
                // A fault that was healed earlier did not affect the calls.
                if (from != null && event.nanos() >= start) {
                    Predicate<Request> during = one -> one.startNanos() >= from && one.startNanos() <= event.nanos();
                    periods.add(during);
                    windows.add(new Window(
                            fault.id() + " (" + fault.kind() + " " + String.join(", ", fault.targets()) + ")",
                            Duration.ofNanos(event.nanos() - from),
                            count(requests, during)));
                }
            }
        }
        return new Load(
                count(requests, one -> one.startNanos() < first),
                count(requests, one -> periods.stream().anyMatch(period -> period.test(one))),
                windows,
                longestGap(requests));
    }

    /** Counts the calls with this key prefix that began after one time, and not after another. */
    static Counted between(Observations seen, String keys, long after, long to) {
        return count(requests(seen, keys), one -> one.startNanos() > after && one.startNanos() <= to);
    }

    private static List<Request> requests(Observations seen, String keys) {
        return seen.values(Request.class).stream()
                .filter(one -> one.key().orElse("").startsWith(keys))
                .toList();
    }

    private static Counted count(List<Request> requests, Predicate<Request> which) {
        Map<Outcome, Long> counted = requests.stream().filter(which).collect(groupingBy(Request::outcome, counting()));
        return new Counted(
                counted.getOrDefault(Outcome.OK, 0L),
                counted.getOrDefault(Outcome.FAIL, 0L),
                counted.getOrDefault(Outcome.INFO, 0L));
    }

    private static Duration longestGap(List<Request> requests) {
        return LongestGap.among(requests.stream()
                .filter(one -> one.outcome() == Outcome.OK)
                .mapToLong(one -> one.startNanos() + one.latency().toNanos()));
    }
}
