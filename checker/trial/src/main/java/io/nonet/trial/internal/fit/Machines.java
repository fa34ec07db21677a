package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.topology.Topology;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a job's constraints on those node attributes that Nonet cannot fake, because a task or Nomad itself would notice.
 *
 * @param architecture as Go names it, such as {@code amd64}
 */
record Machines(Topology topology, String architecture) {
    private Map<String, String> attributes() {
        return Map.of(
                "attr.kernel.name",
                "linux",
                "attr.cpu.arch",
                architecture,
                "attr.kernel.arch",
                architecture.equals("amd64") ? "x86_64" : "aarch64",
                "attr.nomad.version",
                topology.versions().nomad(),
                "attr.consul.version",
                topology.hasConsul() ? topology.versions().consul() : "",
                "attr.vault.version",
                topology.vaultVersion());
    }

    boolean decide(String property) {
        return attributes().containsKey(property);
    }

    /** Why no client meets a constraint on one of these attributes; empty if they do, or it is on another. */
    Optional<String> whyNot(Constraint constraint) {
        String property = constraint.property().orElse("");
        String value = attributes().get(property);
        if (value == null || constraint.holds(Optional.of(value).filter(any -> !value.isEmpty()))) {
            return Optional.empty();
        }
        String reason = value.isEmpty()
                ? "the cluster has no " + property.split("\\.", -1)[1]
                : property.endsWith(".arch")
                        ? "this host's processor architecture is " + value + "; run Nonet on one that fits"
                        : property.endsWith(".version")
                                ? "the cluster has " + value + "; choose another with --" + property.split("\\.", -1)[1]
                                : "the nodes run Linux";
        return Optional.of("asks for " + constraint + ", but " + reason);
    }
}
