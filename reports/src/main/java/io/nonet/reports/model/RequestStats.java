package io.nonet.reports.model;

import static java.util.stream.Collectors.joining;

import io.nonet.observe.Observation.Request;
import io.nonet.reports.model.RequestStats.Counts.Latencies;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.IntCountsHistogram;

/**
 * How many requests clients sent during a run, their outcomes, and how long the answers took.
 *
 * @param intervalNanos the length of each of {@code intervals}: a second, or more if the run was long
 * @param intervals the requests that ended in each interval, from the start of the run to its end; none if there was no request
 * @param rowNanos the length of each of {@code rows}
 * @param rows the same in longer intervals, for a table that people read
 * @param operations the same requests by operation and client
 * @param errors how often each error occurred, most frequent first
 */
public record RequestStats(
        Counts total,
        long intervalNanos,
        List<Counts> intervals,
        long rowNanos,
        List<Counts> rows,
        Map<String, Counts> operations,
        Map<String, Long> errors) {
    /** Returns a copy without the intervals. */
    RequestStats brief() {
        return new RequestStats(total, intervalNanos, List.of(), rowNanos, List.of(), operations, errors);
    }

    /** A number for each interval, as a JSON array. */
    public String series(ToDoubleFunction<Counts> number) {
        return intervals.stream()
                .map(load -> Words.number(number.applyAsDouble(load)))
                .collect(joining(",", "[", "]"));
    }

    /**
     * A number of requests by outcome.
     *
     * @param ok requests that were answered
     * @param fail requests that had no effect
     * @param info requests that may have had an effect
     * @param latencies of the answered requests
     */
    public record Counts(long ok, long fail, long info, Latencies latencies) {
        public long total() {
            return ok + fail + info;
        }

        /**
         * How long answers took, in milliseconds, to two significant digits; 0 if there was no answer.
         */
        public record Latencies(double p50, double p90, double p99, double max) {}
    }

    /** Counts requests by time, by operation and by error. */
    static final class Collector {
        private static final int MAX_INTERVALS = 1200;
        private static final int MAX_ROWS = 120;
        private static final int MAX_NAMES = 40;
        private static final String OTHERS = "others";

        private final Counter total = new Counter();
        private final Map<String, Counter> operations = new TreeMap<>();
        private final Map<String, Long> errors = new TreeMap<>();
        private List<Counter> intervals = new ArrayList<>();
        private long intervalNanos = TimeUnit.SECONDS.toNanos(1);

        void add(Request request) {
            total.add(request);
            interval(request.startNanos() + request.latency().toNanos()).add(request);
            String name = request.operation() + " by " + request.client();
            operations
                    .computeIfAbsent(nameOrOthers(name, operations), key -> new Counter())
                    .add(request);
            request.error().ifPresent(error -> errors.merge(nameOrOthers(error, errors), 1L, Long::sum));
        }

        RequestStats build(long endNanos) {
            if (!intervals.isEmpty()) {
                // Adds empty intervals up to the end.
                interval(endNanos);
            }
            int perRow = Math.max(1, (intervals.size() + MAX_ROWS - 1) / MAX_ROWS);
            Map<String, Long> frequent = new LinkedHashMap<>();
            errors.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .forEach(error -> frequent.put(error.getKey(), error.getValue()));
            List<Counts> rows = counts(merged(perRow));
            long rowNanos = perRow * intervalNanos;
            Map<String, Counts> byName = new TreeMap<>();
            operations.forEach((name, counter) -> byName.put(name, counter.counts()));
            return new RequestStats(total.counts(), intervalNanos, counts(intervals), rowNanos, rows, byName, frequent);
        }

        private static List<Counts> counts(List<Counter> counters) {
            return counters.stream().map(Counter::counts).toList();
        }

        /** Merges the intervals in groups of this size. */
        private List<Counter> merged(int size) {
            List<Counter> merged = new ArrayList<>();
            for (int at = 0; at < intervals.size(); at++) {
                if (at % size == 0) {
                    merged.add(new Counter());
                }
                merged.get(at / size).add(intervals.get(at));
            }
            return merged;
        }

        private Counter interval(long nanos) {
            while (nanos / intervalNanos >= MAX_INTERVALS) {
                intervals = merged(2);
                intervalNanos *= 2;
            }
            int at = (int) (nanos / intervalNanos);
            while (intervals.size() <= at) {
                intervals.add(new Counter());
            }
            return intervals.get(at);
        }

        private static String nameOrOthers(String name, Map<String, ?> names) {
            return names.containsKey(name) || names.size() < MAX_NAMES ? name : OTHERS;
        }

        private static final class Counter {
            private static final int SIGNIFICANT_DIGITS = 2;

            /** The latencies of the answered requests. */
            private final IntCountsHistogram micros = new IntCountsHistogram(SIGNIFICANT_DIGITS);

            private long fail;
            private long info;

            Counter() {
                micros.setAutoResize(true);
            }

            void add(Request request) {
                switch (request.outcome()) {
                    case OK -> micros.recordValue(request.latency().toNanos() / 1000);
                    case FAIL -> fail++;
                    case INFO -> info++;
                }
            }

            void add(Counter other) {
                fail += other.fail;
                info += other.info;
                micros.add(other.micros);
            }

            Counts counts() {
                Latencies millis = new Latencies(
                        micros.getValueAtPercentile(50) / 1000.0,
                        micros.getValueAtPercentile(90) / 1000.0,
                        micros.getValueAtPercentile(99) / 1000.0,
                        micros.getMaxValue() / 1000.0);
                return new Counts(micros.getTotalCount(), fail, info, millis);
            }
        }
    }
}
