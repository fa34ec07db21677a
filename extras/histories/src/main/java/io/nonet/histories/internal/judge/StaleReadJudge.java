package io.nonet.histories.internal.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.histories.internal.history.EqualValue;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Judgement.Findings;
import io.nonet.observe.Freshness;
import io.nonet.observe.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Judges stale reads. Their only guarantee is that the value was there at some time. Everything else is only counted.
 *
 * <p>The age of an answer is the time between the acknowledgement of a write that certainly replaced its value, and the request of
 * the read. This is the minimum: if writes were concurrent, the answer may be older.
 *
 * <p>Ages are compared with {@code X-Consul-LastContact} if the server knew a leader. Consul documents that as a gauge, not a
 * guarantee. A server can be further behind: heartbeats do not tell it what it is missing.
 *
 * <p>An object knows when each value of one key was written, and when it was certainly overwritten.
 */
final class StaleReadJudge {
    /**
     * Answers that are older than the server said by up to this time are not counted: a follower learns only with the leader's next
     * message what was committed since the last one. This is the time of ten Raft heartbeats, which a leader sends ten times in
     * each time-out of 1 s.
     */
    private static final Duration SLACK = Duration.ofSeconds(1);

    /** The position of the initial value, before all others. */
    private static final long BEGINNING = -1;

    /**
     * This maps each value to the positions of the requests that wrote it. Each has the position by which this write, and all earlier ones
     * of the value, had certainly taken effect if they ever did.
     */
    private final Map<Object, NavigableMap<Long, Long>> written = new HashMap<>();
    /**
     * Acknowledged writes by the position of their request, without those that were answered after a write that was requested
     * later.
     */
    private final NavigableMap<Long, Operation> firstAnswered = new TreeMap<>();

    private StaleReadJudge(JsonNode initial, List<Operation> operations) {
        List<Operation> writes = operations.stream()
                .filter(one -> !one.function().equals("read") && one.outcome() != Outcome.FAIL)
                .sorted(Comparator.comparingLong(Operation::invoked))
                .toList();
        writesOf(initial).put(BEGINNING, BEGINNING);
        writes.forEach(write -> writesOf(newValue(write)).put(write.invoked(), write.completed()));
        operations.stream()
                .filter(one -> one.ok() && one.function().equals("read"))
                .forEach(read -> addRead(sources(read), read.completed()));
        written.values().forEach(StaleReadJudge::includeEarlierWrites);
        writes.stream()
                .filter(Operation::ok)
                .sorted(Comparator.comparingLong(Operation::completed))
                .forEach(write -> {
                    if (firstAnswered.isEmpty() || firstAnswered.lastKey() < write.invoked()) {
                        firstAnswered.put(write.invoked(), write);
                    }
                });
    }

    static Judgement judge(History history) {
        Findings findings = new Findings(
                history,
                "stale reads",
                "that were old",
                "oldest, ns",
                "older than the server said",
                "that went back, by client",
                "that went back, by agent");
        history.byKey().forEach((key, operations) -> {
            StaleReadJudge judge = new StaleReadJudge(history.initial(key), operations);
            List<Operation> reads = operations.stream()
                    .filter(one -> one.ok() && one.staleRead())
                    .toList();
            reads.forEach(read -> judge.judgeAge(read, findings));
            findings.count("that went back, by client", judge.wentBack(reads, Operation::process));
            findings.count(
                    "that went back, by agent",
                    judge.wentBack(reads, read -> read.target().orElse("")));
        });
        return findings.judgement("stale reads violated their guarantees", "stale reads kept their guarantees");
    }

    private void judgeAge(Operation read, Findings findings) {
        findings.count("stale reads", 1);
        Map.Entry<Long, Long> source = sources(read).lowerEntry(read.completed());
        if (source == null) {
            findings.violation(read.key(), "it read a value that was not written before", List.of(read));
            return;
        }
        // The first acknowledged write that certainly replaced the value that the read returned.
        Map.Entry<Long, Operation> replacing = firstAnswered.higherEntry(source.getValue());
        if (replacing == null || !replacing.getValue().before(read)) {
            return;
        }
        OptionalLong replacedAt = replacing.getValue().completedAt();
        findings.count("that were old", 1);
        if (read.invokedAt().isPresent() && replacedAt.isPresent()) {
            long age = read.invokedAt().getAsLong() - replacedAt.getAsLong();
            findings.measure("oldest, ns", age);
            boolean older = read.freshness()
                    .filter(freshness -> freshness.knownLeader().orElse(false))
                    .flatMap(Freshness::lastContact)
                    .filter(contact -> age > contact.plus(SLACK).toNanos())
                    .isPresent();
            findings.count("older than the server said", older ? 1 : 0);
        }
    }

    /** How often a client or agent returned an older value than in its previous read. */
    private int wentBack(List<Operation> reads, Function<Operation, String> reader) {
        int times = 0;
        Map<String, Operation> last = new HashMap<>();
        for (Operation read : reads) {
            Operation earlier = last.put(reader.apply(read), read);
            if (earlier != null && earlier.before(read)) {
                Map.Entry<Long, Long> first = sources(earlier).firstEntry();
                Map.Entry<Long, Long> second = sources(read).lowerEntry(read.completed());
                // The value of this read was certainly replaced before the value of the earlier one was written.
                times += first != null && second != null && second.getValue() < first.getKey() ? 1 : 0;
            }
        }
        return times;
    }

    private NavigableMap<Long, Long> writesOf(JsonNode value) {
        return written.computeIfAbsent(EqualValue.of(value), unknown -> new TreeMap<>());
    }

    /** The writes of the value that a read returned. */
    private NavigableMap<Long, Long> sources(Operation read) {
        return written.getOrDefault(EqualValue.of(read.answered()), Collections.emptyNavigableMap());
    }

    private static JsonNode newValue(Operation write) {
        return write.function().equals("cas") ? write.asked().path(1) : write.asked();
    }

    /**
     * If a value was read before its second write was requested, its first write had taken effect by then, even without an
     * answer.
     */
    private static void addRead(NavigableMap<Long, Long> all, long read) {
        Map.Entry<Long, Long> source = all.lowerEntry(read);
        if (source != null && source.getKey().equals(all.firstKey())) {
            all.put(source.getKey(), Math.min(source.getValue(), read));
        }
    }

    /** If a value was written several times, it is unclear which write a read has seen. So the last possible one counts. */
    private static void includeEarlierWrites(NavigableMap<Long, Long> all) {
        long last = BEGINNING;
        for (Map.Entry<Long, Long> one : all.entrySet()) {
            last = Math.max(last, one.getValue());
            one.setValue(last);
        }
    }
}
