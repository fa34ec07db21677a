package io.nonet.scenarios.workload.internal;

import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.PlacementFailure;
import java.util.ArrayList;
import java.util.List;

/** Says why Nomad cannot place an allocation. */
public final class Placement {
    private Placement() {}

    /** Names constraints and resources as Nomad does. */
    public static String error(JobSpec spec, PlacementFailure failure) {
        List<String> parts = new ArrayList<>();
        failure.constraintFiltered()
                .forEach((constraint, nodes) -> parts.add(nodes + " client(s) filtered by constraint " + constraint));
        failure.dimensionExhausted()
                .forEach((resource, nodes) -> parts.add(nodes + " client(s) with too little free " + resource));
        if (!parts.isEmpty()) {
            return String.join("; ", parts);
        }
        return failure.nodesEvaluated() == 0
                ? "no ready client in its datacenters " + spec.json().path("Datacenters")
                : "none of " + failure.nodesEvaluated() + " clients is suitable";
    }
}
