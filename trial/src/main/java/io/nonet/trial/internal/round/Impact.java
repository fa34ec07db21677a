package io.nonet.trial.internal.round;

import java.util.Collections;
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
}
