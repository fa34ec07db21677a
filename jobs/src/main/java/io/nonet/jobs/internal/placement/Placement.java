package io.nonet.jobs.internal.placement;

import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains why Nomad's scheduler cannot place an allocation, and tells the scheduler's version. */
public final class Placement {
    private Placement() {}

    /** Names constraints and resources as Nomad does. */
    public static String error(JobSpec spec, PlacementFailure failure) {
        return String.join("; ", failure.reasons())
                + (failure.nodesEvaluated() == 0 && failure.constraintFiltered().isEmpty()
                        ? " " + spec.json().path("Datacenters")
                        : "");
    }

    /** Why a plan has failed, with the line of each group or of its static port. */
    public static Obstacle obstacle(JobSpec spec, JobModel job, Map<String, PlacementFailure> failures) {
        StringBuilder text = new StringBuilder("Nomad cannot place all allocations of job " + spec.id() + ":");
        List<Origin> blocks = new ArrayList<>();
        for (GroupBlock group : job.groups()) {
            PlacementFailure failure = failures.get(group.name());
            if (failure == null) {
                continue;
            }
            Optional<PortBlock> taken = group.ports().stream()
                    .filter(port -> failure.dimensionExhausted().keySet().stream()
                            .anyMatch(resource -> resource.endsWith("collision " + port.label() + "=" + port.number())))
                    .findFirst();
            Origin block = taken.map(PortBlock::origin).orElse(group.origin());
            blocks.add(block);
            text.append("\n  - ").append(block.locate("group " + group.name() + ": " + error(spec, failure)));
            taken.ifPresent(port -> text.append(". Only one instance on each client can have static = ")
                    .append(port.number())
                    .append(": use a dynamic port, or more clients."));
        }
        return Obstacle.of(text.toString()).about(blocks);
    }

    /** The version of Nomad that reads and schedules jobs: that of the first server. */
    public static String scheduler(Topology topology) {
        return topology.versions(topology.nomadServers().get(0)).nomad();
    }
}
