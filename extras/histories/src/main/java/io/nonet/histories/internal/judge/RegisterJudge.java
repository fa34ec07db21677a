package io.nonet.histories.internal.judge;

import static java.util.stream.Collectors.toUnmodifiableSet;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.histories.internal.history.EqualValue;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Judgement.Findings;
import io.nonet.histories.internal.judge.LinearizabilitySearch.Step;
import io.nonet.observe.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks whether registers are linearizable: each acknowledged operation took effect at some moment between its request and its
 * answer, and each one without an answer at any later moment or never.
 *
 * <p>Each key is judged separately, because a history is linearizable if and only if the history of each key is (Herlihy and Wing).
 * Stale reads, which any server may answer, need not be linearizable. {@link StaleReadJudge} judges them.
 */
final class RegisterJudge implements Judge {
    @Override
    public Judgement judge(History history, Budget budget) {
        List<Entry<Optional<String>, List<Operation>>> keys =
                new ArrayList<>(history.byKey().entrySet());
        keys.sort(Comparator.comparingInt(entry -> entry.getValue().size()));
        Findings findings =
                new Findings(history, "keys", "keys that are not linearizable", "keys that could not be told");
        findings.count("keys", keys.size());
        List<Window> windows = new ArrayList<>();
        Map<Optional<String>, Budget.Exhausted> unknown = judge(history, keys, budget, windows);
        if (!budget.isOver()) {
            // Keys that ran out of time may need only the time that the others did not use.
            keys.removeIf(key -> !unknown.containsKey(key.getKey()) || !unknown.get(key.getKey()).ofTime);
            keys.forEach(key -> unknown.remove(key.getKey()));
            unknown.putAll(judge(history, keys, budget, windows));
        }
        windows.sort(Comparator.comparingInt(window -> window.operations().size()));
        findings.count("keys that are not linearizable", windows.size());
        findings.count("keys that could not be told", unknown.size());
        windows.forEach(window -> findings.violation(window.key(), window.reason(), window.operations()));
        if (!unknown.isEmpty()) {
            Entry<Optional<String>, Budget.Exhausted> first =
                    unknown.entrySet().iterator().next();
            String key = first.getKey().map(name -> "key " + name + ": ").orElse("");
            findings.unknown(key + first.getValue().getMessage());
        } else if (history.operations().stream().noneMatch(Operation::ok)) {
            findings.unknown("no operation was acknowledged, so the history proves nothing");
        }
        Judgement judgement = findings.judgement("not linearizable", "linearizable");
        return history.operations().stream().anyMatch(Operation::staleRead)
                ? judgement.and(StaleReadJudge.judge(history))
                : judgement;
    }

    /**
     * Judges these keys, each with its share of the time. Adds violations to {@code windows}; returns the keys that ran out of
     * budget.
     */
    private static Map<Optional<String>, Budget.Exhausted> judge(
            History history, List<Entry<Optional<String>, List<Operation>>> keys, Budget budget, List<Window> windows) {
        Map<Optional<String>, Budget.Exhausted> unknown = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            Optional<String> key = keys.get(i).getKey();
            Map<Object, Integer> numbers = new HashMap<>();
            int initial = number(history.initial(key), numbers);
            List<Step> steps = keys.get(i).getValue().stream()
                    .filter(one -> one.ok() ? !one.staleRead() : one.outcome() == Outcome.INFO)
                    .map(one -> step(one, numbers))
                    // Without an answer, an operation that changes nothing reveals nothing.
                    .filter(step -> step.required() || !step.isRead())
                    .toList();
            Budget share = budget.share(keys.size() - i);
            try {
                LinearizabilitySearch.firstUnexplained(initial, steps, share)
                        .map(step -> new SmallestWindow(steps, initial, step, budget.share(2)).find(key))
                        .ifPresent(windows::add);
            } catch (Budget.Exhausted e) {
                unknown.put(key, e);
            }
        }
        return unknown;
    }

    private static Step step(Operation operation, Map<Object, Integer> numbers) {
        return switch (operation.function()) {
            case "read" -> new Step(operation, number(operation.answered(), numbers), Step.SAME, operation.ok());
            case "write" -> new Step(operation, Step.ANY, number(operation.asked(), numbers), operation.ok());
            case "cas" -> {
                int old = number(operation.asked().path(0), numbers);
                int next = number(operation.asked().path(1), numbers);
                yield new Step(operation, old, old == next ? Step.SAME : next, operation.ok());
            }
            default ->
                throw new IllegalArgumentException(
                        "function: expected read, write or cas, but was [" + operation.function() + "]");
        };
    }

    /** Numbers the values from 0, so that they can be compared fast. */
    private static int number(JsonNode value, Map<Object, Integer> numbers) {
        return numbers.computeIfAbsent(EqualValue.of(value), unknown -> numbers.size());
    }

    /**
     * Finds a small number of steps that are enough to prove that an answer has no explanation.
     *
     * <p>A window has the steps that were requested after a certain position. It proves the violation if it has no valid order,
     * whatever the register's value was before. Steps in progress at that position may have taken effect before or not. So if a
     * window proves a violation, every longer window and the whole history do, too.
     *
     * @param steps all steps of the register
     * @param initial its initial value
     * @param unexplained the step whose answer has no explanation
     */
    record SmallestWindow(List<Step> steps, int initial, Step unexplained, Budget budget) {
        /** Longer windows help nobody. */
        private static final int MAX_SIZE = 1024;
        /** Windows with more required steps are not reduced. */
        private static final int MAX_REDUCED = 256;

        Window find(Optional<String> key) {
            if (wasNeverWritten()) {
                return window(key, "it observed a value that was not written before", List.of(unexplained));
            }
            List<Step> proof = stepsFrom(0);
            boolean fromStart = true;
            try {
                // The positions of the requests of all steps that ended by the time of the unexplained answer.
                List<Long> starts = steps.stream()
                        .filter(step -> step.completed() <= unexplained.completed())
                        .map(Step::invoked)
                        .toList();
                for (int size = 1; size <= MAX_SIZE && fromStart; size *= 2) {
                    int from = Math.max(0, starts.size() - size);
                    if (isImpossible(stepsFrom(starts.get(from)), false)) {
                        proof = stepsFrom(starts.get(lastImpossible(starts, from)));
                        fromStart = false;
                    }
                    if (from == 0) {
                        break;
                    }
                }
                proof = reduced(proof, fromStart);
            } catch (Budget.Exhausted e) {
                // The window found so far is a proof, too.
            }
            String before = fromStart ? "given the initial value" : "whatever the value was before";
            String reason = "no order of these operations explains the answer to line %d, %s"
                    .formatted(unexplained.operation().line(), before);
            return window(key, reason, proof);
        }

        private boolean wasNeverWritten() {
            return unexplained.oldValue() != initial
                    && steps.stream()
                            .noneMatch(step -> step.newValue() == unexplained.oldValue()
                                    && !step.equals(unexplained)
                                    && step.invoked() < unexplained.completed());
        }

        /** Includes all required steps, and the optional steps whose value they need. */
        private static Window window(Optional<String> key, String reason, List<Step> steps) {
            Set<Integer> needed =
                    steps.stream().filter(Step::required).map(Step::oldValue).collect(toUnmodifiableSet());
            List<Operation> operations = steps.stream()
                    .filter(step -> step.required() || needed.contains(step.newValue()))
                    .map(Step::operation)
                    .toList();
            return new Window(key, reason, operations);
        }

        /**
         * A binary search for the last start whose window has no valid order; the start with index {@code from} is known to be one.
         */
        private int lastImpossible(List<Long> starts, int from) {
            int low = from;
            int high = starts.size() - 1;
            while (low < high) {
                int middle = (low + high + 1) / 2;
                if (isImpossible(stepsFrom(starts.get(middle)), false)) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            return low;
        }

        /** The steps between this position and the unexplained answer; those in progress at either end are optional. */
        private List<Step> stepsFrom(long from) {
            List<Step> window = new ArrayList<>();
            for (Step step : steps) {
                if (step.required() && step.invoked() >= from && step.completed() <= unexplained.completed()) {
                    window.add(step);
                } else if (step.invoked() <= unexplained.completed() && step.completed() >= from && !step.isRead()) {
                    window.add(step.asOptional());
                }
            }
            return window;
        }

        /** Whether a window has no valid order, either with the initial value or with any value before it. */
        private boolean isImpossible(List<Step> window, boolean fromStart) {
            IntStream needed =
                    window.stream().filter(step -> !step.isBlindWrite()).mapToInt(Step::oldValue);
            // The highest number stands for all values that no step of the window needs.
            IntStream before =
                    fromStart ? IntStream.of(initial) : IntStream.concat(needed, IntStream.of(Integer.MAX_VALUE));
            return before.distinct()
                    .sorted()
                    .noneMatch(value -> LinearizabilitySearch.firstUnexplained(value, window, budget)
                            .isEmpty());
        }

        /**
         * Leaves out steps that the proof does not need, first many at once, then single ones. A read is removed; another step
         * becomes optional.
         */
        private List<Step> reduced(List<Step> window, boolean fromStart) {
            List<Step> reduced = window;
            if (window.stream().filter(Step::required).count() > MAX_REDUCED) {
                return reduced;
            }
            for (int many = Integer.highestOneBit(Math.max(1, window.size() / 2)); many > 0; many /= 2) {
                for (int from = 0; from < window.size(); from += many) {
                    List<Step> without = without(reduced, window.subList(from, Math.min(from + many, window.size())));
                    if (!without.equals(reduced) && isImpossible(without, fromStart)) {
                        reduced = without;
                    }
                }
            }
            return reduced;
        }

        private List<Step> without(List<Step> window, List<Step> candidates) {
            Set<Step> removed = candidates.stream()
                    .filter(step -> step.required() && !step.equals(unexplained))
                    .collect(toUnmodifiableSet());
            return window.stream()
                    .filter(step -> !(removed.contains(step) && step.isRead()))
                    .map(step -> removed.contains(step) ? step.asOptional() : step)
                    .toList();
        }
    }
}
