package io.nonet.histories.internal.judge;

import static java.util.stream.Collectors.toSet;

import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Judgement.Findings;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks mutual exclusion: after another process got a lock, its last holder did not believe for longer than allowed that it still
 * holds it. Also checks that each new holder got a higher fencing number.
 *
 * <p>A process holds a lock from the answer to {@code acquire} until it requests {@code release}. A process that learns that it has
 * lost the lock must record a {@code release}, whatever its result is. Without one, it holds the lock until the end of the record.
 *
 * @param allowed how long a holder may be wrong: Consul's lock delay, which gives it time to notice that its session has ended
 */
record LockJudge(Duration allowed) implements Judge {
    private static final String HOLDS = "times that a lock was held";
    private static final String OVERLAPS = "overlaps";
    private static final String LONGEST_OVERLAP = "longest overlap, ns";
    private static final String LONGEST_AFTER = "longest hold after another got the lock, ns";

    @Override
    public Judgement judge(History history, Budget budget) {
        Findings findings = new Findings(history, HOLDS, OVERLAPS, LONGEST_OVERLAP, LONGEST_AFTER);
        OptionalLong end = history.operations().stream()
                .flatMap(one -> Stream.of(one.invokedAt(), one.completedAt()))
                .flatMapToLong(OptionalLong::stream)
                .max();
        try {
            history.byKey().forEach((key, operations) -> {
                List<Hold> holds = holds(operations, end);
                findings.count(HOLDS, holds.size());
                checkOverlaps(key, holds, budget, findings);
                checkFencingNumbers(key, operations, holds, findings);
            });
        } catch (Budget.Exhausted e) {
            findings.unknown(String.valueOf(e.getMessage()));
        }
        if (findings.figure(HOLDS) == 0) {
            findings.unknown("no process ever held a lock, so the history proves nothing");
        }
        return findings.judgement(
                "mutual exclusion was violated", "no two processes held a lock at the same time for too long");
    }

    /**
     * Judges the holds of one lock.
     *
     * @throws Budget.Exhausted if too many overlap, for example because no process ever releases the lock
     */
    private void checkOverlaps(Optional<String> key, List<Hold> holds, Budget budget, Findings findings) {
        // Only holds that have not ended can overlap the next one.
        List<Hold> current = new ArrayList<>();
        for (Hold hold : holds) {
            current.removeIf(earlier -> earlier.to() <= hold.from());
            for (Hold earlier : current) {
                budget.step(0);
                if (hold.from() < hold.to()) {
                    checkOverlap(key, earlier, hold, findings);
                }
            }
            current.add(hold);
        }
    }

    /** Judges two holds that overlap. */
    private void checkOverlap(Optional<String> key, Hold earlier, Hold later, Findings findings) {
        findings.count(OVERLAPS, 1);
        // This counts even if the later hold was shorter, because the earlier holder did not notice that it had lost
        // the lock.
        OptionalLong beyond = between(later.acquired().completedAt(), earlier.toNanos());
        OptionalLong within = between(later.acquired().completedAt(), later.toNanos());
        findings.measure(LONGEST_OVERLAP, Math.min(beyond.orElse(0), within.orElse(0)));
        findings.measure(LONGEST_AFTER, beyond.orElse(0));
        if (allowed.isZero() || (beyond.isPresent() && beyond.getAsLong() > allowed.toNanos())) {
            String kept = beyond.orElse(0) == 0 ? "" : ", which kept it for another " + beyond.getAsLong() + " ns";
            String words = "process %s got the lock while process %s held it%s"
                    .formatted(later.acquired().process(), earlier.acquired().process(), kept);
            findings.violation(key, words, List.of(earlier.acquired(), later.acquired()));
        }
        if (beyond.isEmpty()) {
            findings.unknown(
                    "two processes held a lock at the same time; without timestamps it is unclear for how long");
        }
    }

    private static OptionalLong between(OptionalLong from, OptionalLong to) {
        return from.isEmpty() || to.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(to.getAsLong() - from.getAsLong());
    }

    /**
     * A period in which a process believes that it holds a lock: from the answer to its lock request until it asks for the release,
     * or until the end of the record.
     *
     * @param to the position of the end in the history; {@link Operation#OPEN} if it lasts to the end of the record
     */
    private record Hold(Operation acquired, long to, OptionalLong toNanos) {
        long from() {
            return acquired.completed();
        }
    }

    /** All holds of a lock, in the order in which they began. */
    private static List<Hold> holds(List<Operation> operations, OptionalLong end) {
        List<Hold> holds = new ArrayList<>();
        Map<String, Operation> holding = new HashMap<>();
        for (Operation operation : operations) {
            if (operation.function().equals("release")) {
                Operation acquired = holding.remove(operation.process());
                if (acquired != null) {
                    holds.add(new Hold(acquired, operation.invoked(), operation.invokedAt()));
                }
            } else if (operation.ok()) {
                // A process that already holds the lock keeps it.
                holding.putIfAbsent(operation.process(), operation);
            }
        }
        holding.values().forEach(acquired -> holds.add(new Hold(acquired, Operation.OPEN, end)));
        holds.sort(Comparator.comparingLong(Hold::from));
        return holds;
    }

    /**
     * Checks that fencing numbers grow from one holder to the next. If two requests were concurrent, either may have the higher
     * number. A process that already holds the lock and requests it again may get the same number.
     */
    private static void checkFencingNumbers(
            Optional<String> key, List<Operation> operations, List<Hold> holds, Findings findings) {
        Set<Operation> first = holds.stream().map(Hold::acquired).collect(toSet());
        List<Operation> byRequest = operations.stream()
                .filter(one -> one.function().equals("acquire") && one.ok())
                .filter(one -> one.answered().isNumber())
                .toList();
        List<Operation> byAnswer = byRequest.stream()
                .sorted(Comparator.comparingLong(Operation::completed))
                .toList();
        int next = 0;
        Operation highest = null;
        for (Operation acquired : byRequest) {
            for (; next < byAnswer.size() && byAnswer.get(next).before(acquired); next++) {
                Operation one = byAnswer.get(next);
                if (highest == null || number(one).compareTo(number(highest)) > 0) {
                    highest = one;
                }
            }
            if (highest == null) {
                continue;
            }
            int higher = number(acquired).compareTo(number(highest));
            boolean keepsIt = higher == 0
                    && !first.contains(acquired)
                    && acquired.process().equals(highest.process());
            if (higher <= 0 && !keepsIt) {
                findings.violation(
                        key,
                        "process %s got the lock with fencing number %s after process %s had it with %s"
                                .formatted(
                                        acquired.process(), acquired.answered(), highest.process(), highest.answered()),
                        List.of(highest, acquired));
            }
        }
    }

    private static BigDecimal number(Operation acquired) {
        return acquired.answered().decimalValue();
    }
}
