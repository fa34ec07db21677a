package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.parse.NeededVersion;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.Map;
import java.util.function.Consumer;

/** Fits a job to the version of Nomad that a topology has. */
final class VersionFit {
    private VersionFit() {}

    /**
     * The job as this cluster's Nomad can run it. Warns of the settings that do nothing there.
     *
     * @throws JobFileException if that version would never start it
     */
    static JobSpec fitToVersion(Topology topology, AdaptedJob adapted, Consumer<String> warnings) {
        JobFile file = adapted.file();
        JobSpec spec = adapted.spec();
        NeededVersion needed = new NeededVersion(file.name(), topology);
        JobModel job = adapted.model();
        needed.requireFor(job);
        requireOwnNamespaces(topology, file, job);
        if (JobParser.of(file).isJobInJson()) {
            needed.dropped(spec).ifPresent(warnings);
        }
        IgnoredSettings ignored = new IgnoredSettings(spec, topology);
        ignored.warnings.forEach(warning -> warnings.accept(file.name() + ": " + warning));
        return VaultPolicies.fit(
                topology,
                ignored.spec,
                file.needs().vault().policies(),
                warning -> warnings.accept(file.name() + ": " + warning));
    }

    /** Refuses a container in a namespace of its host, unless the clients allow that or the user's configuration may do so. */
    private static void requireOwnNamespaces(Topology topology, JobFile file, JobModel job) {
        if (!VersionFacts.GUARDS_HOST_NAMESPACES.holdsIn(topology)
                || topology.like().isPresent()
                || topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD)) {
            return;
        }
        for (TaskBlock task : job.tasks()) {
            DriverSettings settings = task.settings().get();
            for (Map.Entry<String, String> mode : settings.namespaceModes().entrySet()) {
                if (task.driver().equals("docker")) {
                    String statement =
                            ("task %s has %s_mode, which clients of Nomad %s must allow\n  What to do: give them"
                                            + " the block plugin \"docker\" of your own clients, with allowed_modes { %2$s = [\"%s\"] };"
                                            + " docs/clusters.md says how")
                                    .formatted(
                                            task.name(), mode.getKey(), Placement.scheduler(topology), mode.getValue());
                    throw new JobRefusal(
                            Obstacle.at(settings.origin(), statement).prefixed(file.name() + ": "));
                }
            }
        }
    }
}
