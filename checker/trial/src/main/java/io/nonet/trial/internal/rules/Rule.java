package io.nonet.trial.internal.rules;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * One rule of the verdict on a job after a disturbance, such as a drain. It reads facts about the job, and adds findings and suggested
 * changes to a {@link Report}. It may supersede the findings of other rules. It has no state.
 */
interface Rule<T> extends BiConsumer<T, Report> {
    /** Adds nothing unless it holds. */
    void check(T facts, Report report);

    /** One that advises how Nomad places, updates or stops a group. Some causes lie elsewhere, and supersede all such advice. */
    interface OfSettings<T> extends Rule<T> {}

    /** A cause that lies in how the instances of a store work together. */
    interface OfStore<T> extends Rule<T> {}

    @SafeVarargs
    static <T> Rule<T> all(Rule<T>... rules) {
        return (facts, report) -> {
            for (Rule<T> rule : rules) {
                report.run(rule, facts);
            }
        };
    }

    /** Checks each part by itself: what a rule supersedes there, it supersedes only for that part. */
    static <T, P> Rule<T> each(Function<T, List<P>> parts, Rule<P> rule) {
        return (facts, report) -> parts.apply(facts).forEach(part -> report.runApart(rule, part));
    }

    static <T> Rule<T> when(BiPredicate<T, Report> condition, Rule<T> rule) {
        return (facts, report) -> {
            if (condition.test(facts, report)) {
                report.run(rule, facts);
            }
        };
    }

    @Override
    default void accept(T facts, Report report) {
        check(facts, report);
    }
}
