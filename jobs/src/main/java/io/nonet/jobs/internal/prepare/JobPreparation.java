package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.junit.Story;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;

/**
 * Makes a cluster ready for a job: it installs and stores all that the job needs, and has Nomad plan the job. It submits nothing. The reset
 * of a cluster after a test removes the namespace, the keys and the variables again.
 */
public record JobPreparation(RunningCluster cluster) {
    /**
     * Gives the cluster what a job needs, and has Nomad plan the job.
     *
     * @throws JobFileException if the file is wrong, or the clients cannot run the job
     */
    public PlannedJob prepare(JobFile file) {
        return prepare(file, KeptData.NONE);
    }

    /** Like {@link #prepare(JobFile)}, on a cluster that may keep the data that it has. */
    public PlannedJob prepare(JobFile file, KeptData data) {
        return prepare(
                JobAdapter.of(
                        file,
                        cluster.topology(),
                        one -> JobParser.of(one)
                                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())),
                List.of(),
                data);
    }

    /** Prepares one of several jobs, which must get an allocation. */
    public PlannedJob prepareWork(AdaptedJob job, List<AdaptedJob> together) {
        PlannedJob planned = prepare(job, together, KeptData.NONE);
        if (planned.count() == 0) {
            throw new JobFileException(job.file().name() + ": Nomad would start no allocation of job "
                    + planned.spec().id() + "; set a count above 0");
        }
        return planned;
    }

    /**
     * Prepares the cluster for one of several jobs.
     *
     * @param together the jobs that will run with it, so that its host volumes are made where they suit all. It may be among them
     */
    public PlannedJob prepare(AdaptedJob job, List<AdaptedJob> together, KeptData data) {
        if (together.isEmpty()) {
            JobObstacles.requireArtifactsUsed(job, List.of(job));
        }
        try {
            return provideAndPlan(job, together, data);
        } catch (JobFileException e) {
            throw JobRefusal.without(e, cluster.timeline().redaction());
        }
    }

    private PlannedJob provideAndPlan(AdaptedJob job, List<AdaptedJob> together, KeptData data) {
        JobFile file = job.file();
        Timeline timeline = cluster.timeline();
        timeline.keepSecret(GivenValues.toHide(file));
        requireNoObstacles(job);

        // What the clients need. Java comes first, since its driver is only healthy with it.
        JavaDriver.provide(cluster, cluster.machines(), job.model());
        JobPlanner.requireDrivers(cluster, file, job.model());
        OwnArtifacts.provide(cluster, cluster.machines(), job);
        JobSpec spec = fitToCluster(job);

        // What the job reads: secrets, volumes, keys and variables.
        Substitutes ofVault = SubstituteNotes.of(
                VaultSetUp.provide(cluster, cluster.machines(), cluster.clusterVault(), job, spec, data));
        JobVolumes volumes = JobVolumes.provide(cluster, cluster.machines(), job, together, data);
        NeedsSetUp.setUp(file.needs(), cluster, cluster.machines(), spec.namespace(), data);

        Map<String, Integer> counts = JobPlanner.plan(cluster, cluster.machines(), job, spec, volumes);
        Substitutes substitutes = job.substitutes()
                .and(ofVault)
                .and(SubstituteNotes.changing(volumes.substitutes(), timeline.redaction()::apply));
        if (!substitutes.madeUp().isEmpty()) {
            new Story(timeline).step("placeholders: " + String.join("; ", substitutes.madeUp()), () -> {});
        }

        // The images take longest, so they wait until nothing else can refuse the job.
        JobSpec provided = JobImages.provide(cluster, cluster.machines(), file, spec, data);
        return new PlannedJob(provided, counts, substitutes, JobReader.read(provided, file.name(), file.hcl()));
    }

    private void requireNoObstacles(AdaptedJob job) {
        ObstacleList obstacles = JobObstacles.obstacles(job, cluster.topology());
        if (!obstacles.all().isEmpty()) {
            throw job.refusal(obstacles);
        }
    }

    private JobSpec fitToCluster(AdaptedJob job) {
        Topology topology = cluster.topology();
        JobSpec fitted =
                VersionFit.fitToVersion(topology, job, text -> Notes.add(cluster.timeline(), NoteType.PROVIDED, text));
        return ClientProperties.redirect(fitted, topology);
    }
}
