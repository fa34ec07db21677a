package io.nonet.histories.internal.judge;

import static java.util.Objects.requireNonNull;

import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Operation;
import io.nonet.observe.Observation.HistoryJudged;
import io.nonet.observe.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of checking a recorded history of client calls for consistency.
 *
 * @param reason for the ruling, in a sentence
 * @param windows the parts that show violations, the clearest first; empty if there is no violation
 * @param figures counts and measurements by name
 */
public record Judgement(Ruling ruling, String reason, List<Window> windows, Map<String, Long> figures) {
    /** The number of windows in a run file; nobody looks at more. */
    private static final int MAX_RECORDED = 20;

    public Judgement {
        requireNonNull(ruling, "ruling");
        requireNonNull(reason, "reason");
        windows = List.copyOf(windows);
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
        if ((ruling == Ruling.VIOLATION) == windows.isEmpty()) {
            throw new IllegalArgumentException(
                    "windows: expected with a violation only, but was [" + windows.size() + "] with " + ruling);
        }
    }

    /**
     * Converts it to an observation for the run file.
     *
     * @param name the guarantee that was checked, as a sentence
     * @param history the history that was judged; must be of a run, because operations are identified by the times of its requests
     * @throws IllegalArgumentException if the operations of a window have no times
     */
    public HistoryJudged observation(String name, History history) {
        return new HistoryJudged(
                name,
                history.model().word(),
                history.byKey().keySet().stream().flatMap(Optional::stream).toList(),
                switch (ruling) {
                    case OK -> Verdict.PASSED;
                    case VIOLATION -> Verdict.FAILED;
                    case UNKNOWN -> Verdict.INCONCLUSIVE;
                },
                reason,
                windows.stream().limit(MAX_RECORDED).map(Judgement::observation).toList());
    }

    private static HistoryJudged.Window observation(Window window) {
        return new HistoryJudged.Window(
                window.key(),
                window.reason(),
                window.operations().stream()
                        .map(one -> new HistoryJudged.Asked(
                                one.process(),
                                one.invokedAt()
                                        .orElseThrow(() -> new IllegalArgumentException(
                                                "expected operations with times, found none at line " + one.line()))))
                        .toList());
    }

    /** Returns a copy of this judgement, with the name of a part in front of its reason and figures. */
    public Judgement about(String part) {
        Map<String, Long> named = new LinkedHashMap<>();
        figures.forEach((name, value) -> named.put(part + ": " + name, value));
        return new Judgement(ruling, part + ": " + reason, windows, named);
    }

    /** Combines two judgements: the worse ruling, with the reasons, windows and figures of both. */
    public Judgement and(Judgement other) {
        List<Window> all = new ArrayList<>(windows);
        all.addAll(other.windows);
        Map<String, Long> both = new LinkedHashMap<>(figures);
        both.putAll(other.figures);
        Ruling worse = ruling == Ruling.VIOLATION || other.ruling == Ruling.OK ? ruling : other.ruling;
        return new Judgement(worse, reason + "; " + other.reason, all, both);
    }

    /** Collects what a judge finds: counts and measurements by name, and the parts that show violations. */
    static final class Findings {
        /** Nobody looks at more, and those of a completely wrong history would not fit into memory. All are counted. */
        private static final int MAX_VIOLATIONS = 100_000;

        private final Map<String, Long> figures = new LinkedHashMap<>();
        private final List<Window> violations = new ArrayList<>();
        private String unknown = "";

        /** @param figures the names of all figures but the number of operations, in order; they start at 0 */
        Findings(History history, String... figures) {
            this.figures.put("operations", (long) history.operations().size());
            for (String name : figures) {
                this.figures.put(name, 0L);
            }
        }

        void count(String figure, long more) {
            figures.merge(figure, more, Long::sum);
        }

        /** Keeps the highest of all values. */
        void measure(String figure, long value) {
            figures.merge(figure, value, Math::max);
        }

        long figure(String name) {
            return figures.getOrDefault(name, 0L);
        }

        /** @param operations the operations that show the violation, in the order in which they began */
        void violation(Optional<String> key, String reason, List<Operation> operations) {
            if (violations.size() < MAX_VIOLATIONS) {
                violations.add(new Window(key, reason, operations));
            }
        }

        /** Adds a violation, and counts it in a figure. */
        void violation(String figure, Optional<String> key, String reason, List<Operation> operations) {
            count(figure, 1);
            violation(key, reason, operations);
        }

        /** Says why the history proves nothing, unless it has a violation. Replaces an earlier reason. */
        void unknown(String reason) {
            unknown = reason;
        }

        /**
         * The judgement: a violation if there is one; otherwise unknown if there is a reason for that; otherwise ok.
         *
         * @param violation the reason if there is a violation
         * @param ok the reason if all guarantees hold
         */
        Judgement judgement(String violation, String ok) {
            if (!violations.isEmpty()) {
                return new Judgement(Ruling.VIOLATION, violation, violations, figures);
            }
            return unknown.isEmpty()
                    ? new Judgement(Ruling.OK, ok, List.of(), figures)
                    : new Judgement(Ruling.UNKNOWN, unknown, List.of(), figures);
        }
    }
}
