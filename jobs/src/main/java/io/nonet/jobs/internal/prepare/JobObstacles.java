package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.parse.NeededVersion;
import io.nonet.jobs.internal.refusals.Refusals;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds, without a cluster, what keeps a job from running on a topology. */
public final class JobObstacles {
    private JobObstacles() {}

    /**
     * Checks that each file that it was given replaces an artifact of one of these jobs.
     *
     * @throws JobFileException if not, since the tasks would silently run another build
     */
    public static void requireArtifactsUsed(AdaptedJob job, List<AdaptedJob> together) {
        OwnArtifacts.requireAllUsed(job, together);
    }

    /** What keeps its templates from being rendered with a new Vault. If there is a set-up script, only the cluster can tell. */
    public static List<String> obstaclesInNewVault(AdaptedJob job) {
        return job.substitutes().standIns() ? List.of() : Obstacles.ofMissing(job.missingSecrets(job.spec()));
    }

    /** Returns its substitutes, and the host volumes that one client of this topology would have for it. */
    public static Substitutes substitutesOn(AdaptedJob job, Topology topology) {
        return job.substitutes()
                .and(SubstituteNotes.changing(
                        VolumeLayout.expected(topology, job), text -> GivenValues.hide(job.file(), text)));
    }

    /**
     * What the agents of this topology would refuse of it, each with its line and the agents' setting. Empty unless the topology is like the
     * user's cluster. Stand-ins do not change it. The type of the elements is not part of the API.
     */
    public static List<Obstacle> refusals(AdaptedJob job, Topology topology) {
        if (topology.like().isEmpty() || !job.unset().isEmpty()) {
            return List.of();
        }
        return new Refusals(
                        topology,
                        job.written(),
                        JobReader.read(
                                job.written(), job.file().name(), job.file().hcl()),
                        job.file().needs().sharing().keySet())
                .all().stream()
                        .map(refusal -> refusal.changing(text -> GivenValues.hide(job.file(), text)))
                        .toList();
    }

    /**
     * All that keeps it from running on a cluster of this topology, each with a remedy. Its placement is not among that. The type of the
     * result is not part of the API.
     */
    public static ObstacleList obstacles(AdaptedJob job, Topology topology) {
        List<Obstacle> refusals = refusals(job, topology);
        if (!refusals.isEmpty()) {
            return new ObstacleList(refusals);
        }
        List<Obstacle> found = new ArrayList<>(Obstacles.of(job, topology));
        try {
            var _ = VersionFit.fitToVersion(topology, job, warning -> {});
        } catch (JobFileException e) {
            found.add(JobRefusal.obstacle(e));
        }
        return new ObstacleList(found);
    }

    /**
     * Returns why the job is invalid in the form in which a cluster of this topology would get it. Empty also if that has the wrong
     * version, which is an obstacle.
     */
    public static Optional<String> invalidity(AdaptedJob job, Machine machine, Topology topology) {
        return errors(job, machine, topology).map(JobObstacles::eachInALine);
    }

    /**
     * Refuses an invalid job as a cluster of this topology would, but needs none.
     *
     * @param machine any that has the topology's version of Nomad
     * @throws JobFileException with Nomad's words
     */
    public static void requireValid(AdaptedJob job, Machine machine, Topology topology) {
        errors(job, machine, topology).ifPresent(errors -> {
            JobFileException refusal = new JobFileException(job.file().name() + ": " + errors);
            throw job.withWhatWasMadeUp(new NeededVersion(job.file().name(), topology).explain(refusal, ""));
        });
    }

    private static Optional<String> errors(AdaptedJob job, Machine machine, Topology topology) {
        JobSpec fitted;
        try {
            fitted = VersionFit.fitToVersion(topology, job, warning -> {});
        } catch (JobFileException e) {
            return Optional.empty();
        }
        boolean isConfigured = topology.like().isPresent()
                || topology.configuration().stream().anyMatch(own -> own.agent() == Agent.NOMAD);
        return JobValidation.errors(machine, fitted, isConfigured);
    }

    /** Nomad nests its lists of errors. The group and the task of such a list stay in the line of its first error. */
    private static String eachInALine(String errors) {
        return Stream.of(errors.replaceAll("\\d+ errors? occurred:\\s*\\* ", "").split("(?m)^\\s*\\* ", -1))
                .map(MessageText::oneLine)
                .collect(Collectors.joining("\n"));
    }
}
