package io.nonet.jobs.internal.model;

import java.util.List;

/**
 * Where a group may run, by its own blocks and those of its job and its tasks.
 *
 * @param nodePool empty if the file leaves it out
 */
public record PlacementRules(
        List<String> datacenters,
        String nodePool,
        List<Rule> constraints,
        List<Rule> affinities,
        List<Spread> spreads) {
    public PlacementRules {
        datacenters = List.copyOf(datacenters);
        constraints = List.copyOf(constraints);
        affinities = List.copyOf(affinities);
        spreads = List.copyOf(spreads);
    }

    /** A block {@code constraint} or {@code affinity}. */
    public record Rule(Origin origin, String left, String operator, String right) {}

    /**
     * A block {@code spread}.
     *
     * @param targets the values that it names
     */
    public record Spread(Origin origin, String attribute, List<String> targets) {
        public Spread {
            targets = List.copyOf(targets);
        }
    }
}
