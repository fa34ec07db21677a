package io.nonet.histories.internal.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.histories.internal.history.EqualValue;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Judgement.Findings;
import io.nonet.observe.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks a set that only grows. Elements that were acknowledged, or were in an earlier read, must be in the last read. A read must
 * not have elements that were not added before, or whose add was refused, and none twice.
 *
 * <p>An element whose add has no answer may be there or not. If an acknowledged element is missing in a read but is in a later one,
 * it is "late". That is counted, but is no violation.
 */
final class SetJudge implements Judge {
    /** Before all positions. */
    private static final long BEGINNING = Long.MIN_VALUE;

    @Override
    public Judgement judge(History history, Budget budget) {
        Findings findings =
                new Findings(history, "reads", "acknowledged", "lost", "unexpected", "duplicated", "late", "recovered");
        List<String> unread = new ArrayList<>();
        long unchecked = 0;
        for (Map.Entry<Optional<String>, List<Operation>> set : history.byKey().entrySet()) {
            Optional<String> key = set.getKey();
            String ofKey = key.map(name -> " of " + name).orElse("");
            List<Operation> reads = set.getValue().stream()
                    .filter(one -> one.ok() && !one.function().equals("add"))
                    .filter(one -> one.answered().isArray())
                    .sorted(Comparator.comparingLong(Operation::completed))
                    .toList();
            if (reads.isEmpty()) {
                unread.add("no read" + ofKey + " was answered");
                continue;
            }
            Map<Object, Element> elements = elements(history.initial(key), set.getValue());
            long acknowledged =
                    elements.values().stream().filter(Element::isAcknowledged).count();
            findings.count("reads", reads.size());
            findings.count("acknowledged", acknowledged);
            checkReads(key, elements, reads, findings);
            long tooLate = checkLastRead(key, elements.values(), reads, findings);
            unchecked += tooLate;
            if (tooLate > 0 && tooLate == acknowledged) {
                unread.add("no read" + ofKey + " began after an add was acknowledged");
            }
        }
        if (!unread.isEmpty()) {
            findings.unknown(unread.get(0) + ", so the history proves nothing");
        }
        String note = unchecked == 0 ? "" : "; not checked: " + unchecked + " added after the last read began";
        return findings.judgement(
                "a set does not contain exactly what was added", "no element is lost, unexpected or duplicated" + note);
    }

    private static Map<Object, Element> elements(JsonNode initial, List<Operation> operations) {
        Map<Object, Element> elements = new LinkedHashMap<>();
        initial.forEach(value -> elements.put(EqualValue.of(value), new Element(value, true)));
        operations.stream()
                .filter(one -> one.function().equals("add"))
                .forEach(add -> elements.computeIfAbsent(
                                EqualValue.of(add.asked()), unknown -> new Element(add.asked(), false))
                        .addAttempt(add));
        return elements;
    }

    /** Finds unexpected and duplicated elements, and tells each element which reads have it. */
    private static void checkReads(
            Optional<String> key, Map<Object, Element> elements, List<Operation> reads, Findings findings) {
        Set<Object> reported = new HashSet<>();
        for (Operation read : reads) {
            Set<Object> seen = new HashSet<>();
            for (JsonNode value : read.answered()) {
                Object equal = EqualValue.of(value);
                Element element = elements.get(equal);
                if (element == null) {
                    element = new Element(value, false);
                }
                if (seen.add(equal)) {
                    element.addRead(read);
                } else if (reported.add(List.of("twice", equal))) {
                    findings.violation(
                            "duplicated", key, "element " + value + " is duplicated", element.attemptsAnd(read));
                }
                if (element.possibleFrom > read.completed() && reported.add(equal)) {
                    String why = element.refused() ? "its add was refused" : "it was not added before";
                    String words = "element " + value + " appeared, but " + why;
                    findings.violation("unexpected", key, words, element.attemptsAnd(read));
                }
            }
        }
    }

    /** Finds lost and late elements. Returns the number of those that no read could show, since they were acknowledged too late. */
    private static long checkLastRead(
            Optional<String> key, Collection<Element> elements, List<Operation> reads, Findings findings) {
        // The last read is the one that began last.
        Operation last =
                reads.stream().max(Comparator.comparingLong(Operation::invoked)).orElseThrow();
        long[] starts = reads.stream().mapToLong(Operation::invoked).sorted().toArray();
        long tooLate = 0;
        for (Element element : elements) {
            boolean seen = element.lastSeen != BEGINNING;
            boolean expected = seen || element.acknowledgedBy < last.invoked();
            findings.count("recovered", seen && !element.isAcknowledged() && !element.refused() ? 1 : 0);
            if (!expected) {
                tooLate += element.isAcknowledged() ? 1 : 0;
            } else if (element.lastSeen < last.invoked()) {
                String words = "element " + element.value + " is lost: the last read does not contain it";
                findings.violation("lost", key, words, element.attemptsAnd(last));
            } else if (countAfter(starts, element.acknowledgedBy) > element.readsAfterwards) {
                findings.count("late", 1);
            }
        }
        return tooLate;
    }

    /** The number of these sorted positions that are after another one. */
    private static int countAfter(long[] positions, long position) {
        int index = Arrays.binarySearch(positions, position);
        return positions.length - (index < 0 ? -index - 1 : index + 1);
    }

    /** An element of a set, with all attempts to add it, and the reads that have it. */
    private static final class Element {
        private final JsonNode value;
        private final List<Operation> attempts = new ArrayList<>(1);
        /** The position of the first acknowledgement; {@link Operation#OPEN} if there is none. */
        private long acknowledgedBy;
        /** The position from which on it may be in the set; {@link Operation#OPEN} if every attempt was refused. */
        private long possibleFrom;
        /** The position of the last answer that has it. */
        private long lastSeen = BEGINNING;
        /** The number of reads that have it and began after it was acknowledged. */
        private int readsAfterwards;

        /** @param initial whether it was in the set at the beginning */
        Element(JsonNode value, boolean initial) {
            this.value = value;
            this.acknowledgedBy = initial ? BEGINNING : Operation.OPEN;
            this.possibleFrom = acknowledgedBy;
        }

        void addAttempt(Operation add) {
            attempts.add(add);
            acknowledgedBy = add.ok() ? Math.min(acknowledgedBy, add.completed()) : acknowledgedBy;
            possibleFrom = add.outcome() != Outcome.FAIL ? Math.min(possibleFrom, add.invoked()) : possibleFrom;
        }

        void addRead(Operation read) {
            lastSeen = Math.max(lastSeen, read.completed());
            readsAfterwards += acknowledgedBy < read.invoked() ? 1 : 0;
        }

        boolean isAcknowledged() {
            return acknowledgedBy != Operation.OPEN;
        }

        boolean refused() {
            return !attempts.isEmpty() && possibleFrom == Operation.OPEN;
        }

        /** The attempts and this operation, to show a violation. */
        List<Operation> attemptsAnd(Operation next) {
            return Stream.concat(attempts.stream(), Stream.of(next)).toList();
        }
    }
}
