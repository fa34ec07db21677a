package io.nonet.trial.internal.observe;

import io.nonet.jobs.internal.steps.ProblemAges;
import io.nonet.trial.internal.round.Span;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Records by repeated polling from when to when each problem was seen. Safe for use by several threads. */
public final class Spans<T> {
    private final ProblemAges<T> ages = new ProblemAges<>();
    private final Map<T, Long> first = new HashMap<>();
    private final Map<T, Long> last = new HashMap<>();

    /** Takes the problems at this moment of the timeline. Earlier ones that are not among them have ended. */
    public synchronized void update(Set<T> problems, long nanos) {
        ages.update(problems, nanos);
        for (T problem : problems) {
            first.putIfAbsent(problem, nanos);
            last.put(problem, nanos);
        }
    }

    /** Empty if the problem was never seen. */
    public synchronized Optional<Span> of(T problem) {
        return Optional.ofNullable(ages.longest().get(problem))
                .map(longest -> new Span(first.getOrDefault(problem, 0L), last.getOrDefault(problem, 0L), longest));
    }

    /** Returns the spans of all problems that were seen. */
    public synchronized Map<T, Span> all() {
        return first.keySet().stream()
                .collect(Collectors.toMap(
                        problem -> problem, problem -> of(problem).orElseThrow()));
    }
}
