package io.nonet.jobs.internal.steps;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Measures by repeated polling how long problems have lasted, such as outages of services. Safe for use by several threads. */
public final class ProblemAges<T> {
    private final Map<T, Long> since = new HashMap<>();
    private final Map<T, Duration> longest = new LinkedHashMap<>();

    /** Takes the problems at this moment of the timeline. Earlier ones that are not among them have ended. */
    public synchronized void update(Set<T> problems, long nanos) {
        since.keySet().retainAll(problems);
        for (T problem : problems) {
            Duration age = Duration.ofNanos(nanos - since.computeIfAbsent(problem, first -> nanos));
            longest.merge(problem, age, (a, b) -> a.compareTo(b) > 0 ? a : b);
        }
    }

    /** Subtracts this time from the age of the current problems. */
    public synchronized void discount(Duration time) {
        since.replaceAll((problem, first) -> first + time.toNanos());
    }

    /** For each problem that was seen, the longest that it lasted: from the first look that showed it to the last. */
    public synchronized Map<T, Duration> longest() {
        return new LinkedHashMap<>(longest);
    }
}
