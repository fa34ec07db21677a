package io.nonet.histories.internal.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.histories.internal.history.EqualValue;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Judgement.Findings;
import io.nonet.observe.Outcome;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks that watchers learn about changes of a value:
 *
 * <ul>
 *   <li>The index of an answer is never below the index that was waited on, nor below the watcher's previous index, unless it
 *       started again.
 *   <li>The value of an answer was written before.
 *   <li>After every acknowledged write, each watcher gets that value or a newer one.
 * </ul>
 *
 * <p>The request of a {@code watch} has an index; 0 or null to start again. The answer is {@code [index,value]}. An answer may skip
 * values if there were several changes. Each value is written only once. The record must continue until all watchers have seen the
 * last change; if a watcher's last watch has no answer, it may have seen it.
 */
final class WatchJudge implements Judge {
    @Override
    public Judgement judge(History history, Budget budget) {
        Findings findings = new Findings(history, "watches", "acknowledged", "went back", "missed", "unexpected");
        history.byKey().forEach((key, operations) -> new WatchedKey(history, key, operations, findings).judge());
        if (findings.figure("watches") == 0) {
            findings.unknown("no watch was answered, so the history proves nothing");
        }
        return findings.judgement("a watch went back or missed a change", "no watch went back or missed a change");
    }

    /** One key, with its writes and watches. */
    private static final class WatchedKey {
        private final Optional<String> key;
        private final Findings findings;
        private final Object initial;
        private final boolean cutOff;
        /** By {@link EqualValue} of their values, each of which is written only once. */
        private final Map<Object, Operation> writes = new LinkedHashMap<>();

        private final Map<String, List<Operation>> watchesByProcess;

        WatchedKey(History history, Optional<String> key, List<Operation> operations, Findings findings) {
            this.key = key;
            this.findings = findings;
            this.initial = EqualValue.of(history.initial(key));
            this.cutOff = history.cutOff();
            operations.stream()
                    .filter(one -> one.function().equals("write"))
                    .forEach(one -> writes.put(EqualValue.of(one.asked()), one));
            this.watchesByProcess = operations.stream()
                    .filter(one -> one.function().equals("watch"))
                    .collect(Collectors.groupingBy(Operation::process, LinkedHashMap::new, Collectors.toList()));
        }

        void judge() {
            List<Operation> acknowledged =
                    writes.values().stream().filter(Operation::ok).toList();
            findings.count("acknowledged", acknowledged.size());
            for (List<Operation> watches : watchesByProcess.values()) {
                List<Operation> answered =
                        watches.stream().filter(WatchedKey::isAnswered).toList();
                findings.count("watches", answered.size());
                checkOrder(answered);
                answered.forEach(this::checkValue);
                boolean mayHaveSeenMore = cutOff || !isAnswered(watches.getLast());
                checkMissed(acknowledged, watches.get(0).process(), answered, mayHaveSeenMore);
            }
        }

        private static boolean isAnswered(Operation watch) {
            return watch.ok() && watch.answered().isArray();
        }

        private void checkOrder(List<Operation> watches) {
            Operation before = null;
            for (Operation watch : watches) {
                long asked = watch.asked().asLong();
                if (asked == 0) {
                    before = null;
                }
                String words = "process %s waited on index %s, but the answer has index %d"
                        .formatted(watch.process(), watch.asked(), index(watch));
                if (index(watch) < asked) {
                    findings.violation("went back", key, words, List.of(watch));
                } else if (before != null && index(watch) < index(before)) {
                    words += ", below the earlier " + index(before);
                    findings.violation("went back", key, words, List.of(before, watch));
                }
                before = watch;
            }
        }

        private void checkValue(Operation watch) {
            Object value = EqualValue.of(value(watch));
            Operation source = writes.get(value);
            String problem = source == null || source.invoked() > watch.completed()
                    ? "it was not written before"
                    : source.outcome() == Outcome.FAIL ? "its write was refused" : "";
            if (!value.equals(initial) && !problem.isEmpty()) {
                String words = "process " + watch.process() + " got the value " + value(watch) + ", but " + problem;
                findings.violation("unexpected", key, words, List.of(watch));
            }
        }

        /** Checks that this process has seen all writes. */
        private void checkMissed(
                List<Operation> acknowledged, String process, List<Operation> watches, boolean mayHaveSeenMore) {
            Map<Long, Operation> olderAnswers = olderAnswers(acknowledged, watches);
            long newest = watches.stream().mapToLong(this::writtenBy).max().orElse(Long.MIN_VALUE);
            for (Operation write : acknowledged) {
                Operation answer = olderAnswers.get(write.invoked());
                if (answer != null) {
                    String why = "the write of %s was acknowledged, but process %s got an older value afterwards: %s"
                            .formatted(write.asked(), process, value(answer));
                    findings.violation("missed", key, why, List.of(write, answer));
                } else if (newest < write.invoked() && !mayHaveSeenMore) {
                    String why = "the write of %s was acknowledged, but watching process %s never saw it or a later one"
                            .formatted(write.asked(), process);
                    findings.violation("missed", key, why, List.of(write));
                } else if (newest < write.invoked()) {
                    String rest = cutOff
                            ? "the record is cut off, and the missing part"
                            : "its last watch has no answer, which";
                    findings.unknown("a watcher did not see a write, but " + rest + " may have reported it");
                }
            }
        }

        /** For each write, by the position of its request, the first later watch whose answer has an older value. */
        private Map<Long, Operation> olderAnswers(List<Operation> acknowledged, List<Operation> watches) {
            Deque<Operation> byAnswer = acknowledged.stream()
                    .sorted(Comparator.comparingLong(Operation::completed))
                    .collect(Collectors.toCollection(ArrayDeque::new));
            // Writes that were acknowledged before the current watch began, and were not missed so far.
            NavigableMap<Long, Operation> due = new TreeMap<>();
            Map<Long, Operation> older = new HashMap<>();
            for (Operation watch : watches) {
                while (!byAnswer.isEmpty() && byAnswer.getFirst().before(watch)) {
                    Operation write = byAnswer.removeFirst();
                    due.put(write.invoked(), write);
                }
                Map<Long, Operation> missed = due.tailMap(writtenBy(watch), false);
                missed.keySet().forEach(write -> older.put(write, watch));
                missed.clear();
            }
            return older;
        }

        /** The position by which the value of an answer was certainly written; before all others if it never was. */
        private long writtenBy(Operation watch) {
            Operation source = writes.get(EqualValue.of(value(watch)));
            return source == null ? Long.MIN_VALUE : Math.min(source.completed(), watch.completed());
        }

        private static long index(Operation watch) {
            return watch.answered().path(0).asLong();
        }

        private static JsonNode value(Operation watch) {
            return watch.answered().path(1);
        }
    }
}
