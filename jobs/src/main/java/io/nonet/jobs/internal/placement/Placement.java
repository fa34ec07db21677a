package io.nonet.jobs.internal.placement;

import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;

/** Tells about Nomad's scheduler: its version, and why it cannot place an allocation. */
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

    /** The version of Nomad that reads and schedules jobs: that of the first server. */
    public static String scheduler(Topology topology) {
        return topology.versions(topology.nomadServers().get(0)).nomad();
    }
}
