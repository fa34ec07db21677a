package io.nonet.trial.internal.round;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a disturbance does to jobs, and so what may fail during it. */
public record Impact(Kind kind, Set<Trait> traits) {
    public Impact {
        traits = Collections.unmodifiableSet(new TreeSet<>(traits));
    }

    public static Impact of(Kind kind, Trait... traits) {
        return new Impact(kind, Set.of(traits));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether Nomad itself stops instances, and so can move their disks. */
    public boolean stopsInstances() {
        return has(Trait.DRAINS) || has(Trait.UPDATES);
    }

    /**
     * Which requests may fail, and why, in a few words.
     *
     * @param hasSingle whether the requests go to a single instance, or to a service that needs one
     */
    public String mayFail(boolean hasSingle, Limits limits) {
        boolean acceptsOutage = hasSingle && limits.maxOutage().isPresent();
        if (kind != Kind.OUTAGE && limits.maxOutage().equals(Optional.of(Duration.ZERO))) {
            return "none (--max-outage)";
        }
        return switch (kind) {
            case CRASH -> "some (crash)";
            case OUTAGE -> "all (outage)";
            case GRACEFUL, INDIRECT ->
                acceptsOutage ? "some (--max-outage)" : limits.retries() ? "some (--retry)" : "none (no crash)";
        };
    }
}
