package io.nonet.scenarios.nomad;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** How long services had no healthy instance, from repeated looks at them. Safe for use by several threads. */
final class Outages {
    private final Map<String, Long> downSince = new HashMap<>();
    private final Map<String, Duration> longest = new TreeMap<>();

    /** Records which services are down at this moment of the timeline; all others are up. */
    synchronized void saw(Set<String> down, long nanos) {
        downSince.keySet().retainAll(down);
        for (String service : down) {
            Duration lasted = Duration.ofNanos(nanos - downSince.computeIfAbsent(service, name -> nanos));
            longest.merge(service, lasted, (a, b) -> a.compareTo(b) > 0 ? a : b);
        }
    }

    /** For each service that was seen down, its longest outage: from the first look that showed it to the last. */
    synchronized Map<String, Duration> longest() {
        return new TreeMap<>(longest);
    }
}
