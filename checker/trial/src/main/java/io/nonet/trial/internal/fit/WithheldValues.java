package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.refusals.ClientOffer;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.List;

/**
 * Gives clients that copy the user's configuration ({@code --like}) the values that jobs need, such as metadata that Nonet has masked or a
 * template has left open. A job must not fail for lack of these.
 */
final class WithheldValues {
    private WithheldValues() {}

    static Topology giveTo(Topology base, List<AdaptedJob> jobs) {
        List<Constraint> all = jobs.stream()
                .flatMap(job -> job.model().groups().stream())
                .flatMap(group -> Constraint.onClients(group).stream())
                .toList();
        Topology topology = RevealedValues.reveal(base, (key, stated, isSecret) -> {
            List<Constraint> about = all.stream()
                    .filter(one ->
                            ClientOffer.keyOf(one.property().orElseThrow()).equals(key))
                    .toList();
            if (stated.isEmpty()) {
                return about.stream()
                        .findFirst()
                        .flatMap(first -> Constraint.solutions(first.property().orElseThrow(), about).stream()
                                .findFirst())
                        .filter(value -> !value.equals("default"));
            }
            // What a job has itself is no secret.
            return stated.filter(value ->
                    jobs.stream().anyMatch(job -> job.file().hcl().contains(value)) || (!isSecret && !about.isEmpty()));
        });
        boolean lacksRegion = base.nomadClients().stream()
                .anyMatch(client -> MissingValue.isIn(
                        AgentProfiles.of(base).orElseThrow().withheld(client).getOrDefault("region", "")));
        return lacksRegion && base.region().equals("global") ? withRegion(topology, jobs) : topology;
    }

    static Topology withRegion(Topology topology, List<AdaptedJob> jobs) {
        String region = jobs.stream()
                .map(WithheldValues::region)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(topology.region());
        return topology.toBuilder().region(region).build();
    }

    /** Empty if any will do: Nomad takes {@code global} in a job for the agent's own. */
    static String region(AdaptedJob job) {
        return job.model().region().replaceFirst("^global$", "");
    }
}
