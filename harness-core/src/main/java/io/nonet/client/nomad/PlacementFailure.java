package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Why the scheduler could not place an allocation.
 *
 * @param nodesFiltered the number of nodes ruled out by constraints
 * @param nodesExhausted the number of nodes with too few free resources
 * @param constraintFiltered the number of nodes ruled out by each constraint
 * @param dimensionExhausted the number of nodes with too little of each resource
 * @param coalescedFailures the number of further allocations of the group that failed for the same reason
 */
public record PlacementFailure(
        int nodesEvaluated,
        @MayBeAbsent int nodesFiltered,
        @MayBeAbsent int nodesExhausted,
        Map<String, Integer> constraintFiltered,
        Map<String, Integer> dimensionExhausted,
        @MayBeAbsent int coalescedFailures) {

    public PlacementFailure {
        constraintFiltered = Map.copyOf(constraintFiltered);
        dimensionExhausted = Map.copyOf(dimensionExhausted);
    }

    /** At least one reason, with Nomad's names of constraints and resources. */
    public List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        Map<String, Integer> constraints = new TreeMap<>(constraintFiltered);
        // Nomad's words for a client that is like one that a constraint has just ruled out.
        Integer alike = constraints.size() > 1 ? constraints.remove("computed class ineligible") : null;
        constraints.forEach(
                (constraint, nodes) -> reasons.add(nodes + " client(s) filtered by constraint " + constraint));
        if (alike != null) {
            reasons.add(alike + " more client(s) of the same kind");
        }
        new TreeMap<>(dimensionExhausted)
                .forEach((resource, nodes) -> reasons.add(nodes + " client(s) with too little free " + resource));
        if (reasons.isEmpty()) {
            reasons.add(
                    nodesEvaluated == 0
                            ? "no ready client in its datacenters"
                            : nodesEvaluated == 1
                                    ? "the only client is not suitable"
                                    : "none of " + nodesEvaluated + " clients is suitable");
        }
        return List.copyOf(reasons);
    }
}
