package io.nonet.histories.internal.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.histories.internal.history.EqualValue;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Judgement.Findings;
import io.nonet.observe.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Checks that each unit of work was dequeued as often as its enqueue was acknowledged, and never more often than it may have been
 * enqueued by then. The record must continue until all work is done.
 *
 * @param mayRepeat whether repeated deliveries are allowed; they are only counted then
 */
record QueueJudge(boolean mayRepeat) implements Judge {
    private static final String ACKNOWLEDGED = "acknowledged";
    private static final String NEVER = "never given out";
    private static final String ONCE = "given out once";
    private static final String MORE = "given out more often";
    private static final String UNEXPECTED = "unexpected";
    private static final String RECOVERED = "recovered";

    @Override
    public Judgement judge(History history, Budget budget) {
        Findings findings = new Findings(history, ACKNOWLEDGED, NEVER, ONCE, MORE, UNEXPECTED, RECOVERED);
        history.byKey().forEach((key, operations) -> {
            Collection<Unit> units = units(history.initial(key), operations);
            units.forEach(unit -> checkDequeues(key, unit, findings));
            // Each dequeue without an answer may have removed a unit.
            long unanswered = (history.cutOff() ? 1 : 0)
                    + operations.stream()
                            .filter(one -> one.function().equals("dequeue") && one.outcome() == Outcome.INFO)
                            .count();
            long lost = units.stream().mapToLong(Unit::lost).sum();
            findings.count(NEVER, lost);
            if (lost > unanswered) {
                units.forEach(unit -> reportLost(key, unit, findings));
            } else if (lost > 0) {
                findings.unknown("units are missing, but a dequeue without an answer"
                        + (history.cutOff() ? ", or the one that was cut off," : "")
                        + " may have taken each of them");
            }
        });
        if (findings.figure(ACKNOWLEDGED) == 0) {
            findings.unknown("no unit was acknowledged, so the history proves nothing");
        }
        return findings.judgement(
                "units were lost, duplicated or unexpected",
                "every acknowledged unit was dequeued " + (mayRepeat ? "at least once" : "once"));
    }

    private static Collection<Unit> units(JsonNode initial, List<Operation> operations) {
        Map<Object, Unit> units = new LinkedHashMap<>();
        initial.forEach(value -> unit(units, value).initial++);
        for (Operation operation : operations) {
            if (operation.function().equals("enqueue")) {
                unit(units, operation.asked()).enqueued.add(operation);
            } else if (operation.ok() && !operation.answered().isNull()) {
                unit(units, operation.answered()).dequeued.add(operation);
            }
        }
        return units.values();
    }

    private static Unit unit(Map<Object, Unit> units, JsonNode value) {
        return units.computeIfAbsent(EqualValue.of(value), unknown -> new Unit(value));
    }

    private void checkDequeues(Optional<String> key, Unit unit, Findings findings) {
        int times = unit.dequeued.size();
        int explained = unit.explained();
        findings.count(ACKNOWLEDGED, unit.acknowledged());
        // It was dequeued, so an enqueue without an answer has taken effect.
        boolean recovered = times > 0 && unit.acknowledged() == 0 && unit.possibleFrom().length > 0;
        findings.count(RECOVERED, recovered ? 1 : 0);
        if (times > 0 && explained == 0) {
            String why = unit.refused() ? "its enqueue was refused" : "it was not enqueued before";
            findings.violation(UNEXPECTED, key, "unit %s was dequeued, but %s".formatted(unit.value, why), unit.all());
        } else if (explained < times) {
            findings.count(MORE, 1);
            if (!mayRepeat) {
                findings.violation(key, "unit %s was dequeued %d times".formatted(unit.value, times), unit.all());
            }
        } else if (times > 0) {
            findings.count(ONCE, 1);
        }
    }

    private static void reportLost(Optional<String> key, Unit unit, Findings findings) {
        if (unit.lost() > 0) {
            String words = unit.acknowledged() == 1
                    ? "unit %s was never dequeued".formatted(unit.value)
                    : "unit %s was enqueued %d times, but dequeued %d times"
                            .formatted(unit.value, unit.acknowledged(), unit.dequeued.size());
            findings.violation(key, words, unit.all());
        }
    }

    /** A unit of work, with all its enqueues and dequeues. */
    private static final class Unit {
        private final JsonNode value;
        private final List<Operation> enqueued = new ArrayList<>();
        private final List<Operation> dequeued = new ArrayList<>();

        /** How often it was in the queue at the beginning. */
        private int initial;

        Unit(JsonNode value) {
            this.value = value;
        }

        /** How often it was certainly enqueued. */
        long acknowledged() {
            return initial + enqueued.stream().filter(Operation::ok).count();
        }

        /** How many acknowledged enqueues have no dequeue. */
        long lost() {
            return Math.max(0, acknowledged() - dequeued.size());
        }

        /** The number of dequeues before the first one that no enqueue explains. */
        int explained() {
            long[] possibleFrom = possibleFrom();
            long[] given =
                    dequeued.stream().mapToLong(Operation::completed).sorted().toArray();
            int explained = 0;
            while (explained < Math.min(given.length, possibleFrom.length)
                    && possibleFrom[explained] < given[explained]) {
                explained++;
            }
            return explained;
        }

        /** Whether all its enqueues were refused. */
        boolean refused() {
            return !enqueued.isEmpty() && possibleFrom().length == 0;
        }

        /** Returns for each possible enqueue the position from which on the unit may be in the queue, sorted. */
        private long[] possibleFrom() {
            return LongStream.concat(
                            LongStream.generate(() -> Long.MIN_VALUE).limit(initial),
                            enqueued.stream()
                                    .filter(one -> one.outcome() != Outcome.FAIL)
                                    .mapToLong(Operation::invoked))
                    .sorted()
                    .toArray();
        }

        List<Operation> all() {
            return Stream.concat(enqueued.stream(), dequeued.stream()).toList();
        }
    }
}
