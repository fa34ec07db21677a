package io.nonet.trial.internal.round;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** Describes what a disturbance, such as a drain or a power cut, does to jobs, and so which failures are acceptable during it. */
public record Impact(Kind kind, @JsonProperty("traits") Set<DisturbanceEffect> effects) {
    public Impact {
        effects = Collections.unmodifiableSet(new TreeSet<>(effects));
    }

    public static Impact of(Kind kind, DisturbanceEffect... effects) {
        return new Impact(kind, Set.of(effects));
    }

    public boolean has(DisturbanceEffect effect) {
        return effects.contains(effect);
    }

    /** Whether Nomad itself stops instances, and so can move their disks. */
    public boolean stopsInstances() {
        return has(DisturbanceEffect.DRAINS) || has(DisturbanceEffect.UPDATES);
    }
}
