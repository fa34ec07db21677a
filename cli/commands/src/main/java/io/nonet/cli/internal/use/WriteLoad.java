package io.nonet.cli.internal.use;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Starts writes at a fixed rate, whether or not earlier ones were answered, and counts what becomes of each. A write that cannot start
 * within a second of its time is not sent, so no burst follows an outage.
 */
final class WriteLoad {
    static final String REFUSED = "refused";

    private static final Duration LATEST = Duration.ofSeconds(1);

    /**
     * The writes that have ended.
     *
     * @param failed by the reason. Unless that is {@code refused}, the write may have happened
     * @param latencies how many acknowledged writes took how many microseconds, to three digits
     * @param longestGap the longest time in which writes were due, and none was acknowledged
     * @param lastAnswer from the start to the last acknowledgement
     */
    record Counts(
            long acknowledged,
            Map<String, Long> failed,
            long notSent,
            Map<Long, Long> latencies,
            Duration longestGap,
            Duration lastAnswer) {
        long failures() {
            return failed.values().stream().mapToLong(Long::longValue).sum();
        }

        /** The latency that this share of the acknowledged writes did not exceed; empty if there are none. */
        Optional<Double> millis(double share) {
            long seen = 0;
            for (Map.Entry<Long, Long> latency : latencies.entrySet()) {
                seen += latency.getValue();
                if (seen >= share * acknowledged) {
                    return Optional.of(latency.getKey() / 1000.0);
                }
            }
            return Optional.empty();
        }
    }

    private final double rate;
    private final long total;
    private final LongConsumer write;
    private final LongSupplier clock;
    private final Executor writers;
    private final long start;

    private final Map<String, Long> failed = new TreeMap<>();
    private final Map<Long, Long> latencies = new TreeMap<>();
    private long due;
    private long sent;
    private long acknowledged;
    private long notSent;
    private long lastAnswer;
    private long longestGap;

    /**
     * Starts the time.
     *
     * @param rate writes a second
     * @param write gets the number of a write, from 0 on
     * @param clock in nanoseconds
     * @param writers limits how many writes are under way at once
     */
    WriteLoad(double rate, Duration length, LongConsumer write, LongSupplier clock, Executor writers) {
        this.rate = rate;
        this.total = Math.max(1, Math.round(rate * length.toNanos() / 1e9));
        this.write = write;
        this.clock = clock;
        this.writers = writers;
        this.start = clock.getAsLong();
    }

    Duration elapsed() {
        return Duration.ofNanos(nanos());
    }

    private long nanos() {
        return clock.getAsLong() - start;
    }

    private long timeOf(long number) {
        return (long) (number * 1e9 / rate);
    }

    /** Starts the writes whose time has come. For one thread. */
    void startDueWrites() {
        long now = nanos();
        for (; due < total && timeOf(due) <= now; due++) {
            long time = timeOf(due);
            writers.execute(() -> send(time));
        }
    }

    private void send(long time) {
        long begin = nanos();
        long number;
        synchronized (this) {
            if (begin - time > LATEST.toNanos()) {
                notSent++;
                return;
            }
            number = sent++;
        }
        try {
            write.accept(number);
            acknowledge(begin);
        } catch (ClientException | MachineException | EnvironmentUnusableException e) {
            fail(reason(e));
        }
    }

    /** Why a write has failed, in a word or two. */
    static String reason(RuntimeException failure) {
        if (failure instanceof ApiException answer) {
            return answer.isNoLeader() ? "no leader" : "status " + answer.status();
        }
        return failure instanceof ClientException call ? call.inOneWord() : REFUSED;
    }

    private synchronized void acknowledge(long begin) {
        long now = nanos();
        long micros = (now - begin) / 1000;
        long unit = 1;
        while (micros / unit >= 1000) {
            unit *= 10;
        }
        latencies.merge(micros / unit * unit, 1L, Long::sum);
        acknowledged++;
        longestGap = Math.max(longestGap, gapUntil(now));
        lastAnswer = now;
    }

    /** The usual time between two writes is no gap. */
    private long gapUntil(long now) {
        return now - lastAnswer - timeOf(1);
    }

    private synchronized void fail(String reason) {
        failed.merge(reason, 1L, Long::sum);
    }

    synchronized Counts counts() {
        return new Counts(
                acknowledged,
                new TreeMap<>(failed),
                notSent,
                new TreeMap<>(latencies),
                Duration.ofNanos(Math.max(longestGap, gapUntil(Math.min(nanos(), timeOf(total))))),
                Duration.ofNanos(lastAnswer));
    }
}
