package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.ProblemAges;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** When problems were seen, from repeated looks at them. Safe for use by several threads. */
final class Spans<T> {
    private final ProblemAges<T> ages = new ProblemAges<>();
    private final Map<T, Long> first = new HashMap<>();
    private final Map<T, Long> last = new HashMap<>();

    /**
     * When a problem was seen.
     *
     * @param first on the timeline
     * @param longest the longest time that it lasted without a break
     */
    record Span(long first, long last, Duration longest) {}

    /** Takes the problems at this moment of the timeline. Earlier ones that are not among them have ended. */
    synchronized void update(Set<T> problems, long nanos) {
        ages.update(problems, nanos);
        for (T problem : problems) {
            first.putIfAbsent(problem, nanos);
            last.put(problem, nanos);
        }
    }

    /** Empty if the problem was never seen. */
    synchronized Optional<Span> of(T problem) {
        return Optional.ofNullable(ages.longest().get(problem))
                .map(longest -> new Span(first.getOrDefault(problem, 0L), last.getOrDefault(problem, 0L), longest));
    }
}
