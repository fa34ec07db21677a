package io.nonet.pipeline.internal.cluster;

import io.nonet.cli.internal.host.Host;
import io.nonet.cluster.internal.Parallel;
import io.nonet.docker.internal.LoneMachine;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.fit.ClusterFit;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.SharedVariables;
import io.nonet.trial.internal.suspect.Suspicions;
import java.util.List;

/** Has Nomad parse and validate job files, on a machine that belongs to no cluster. Thread-safe. */
public final class Parser implements AutoCloseable {
    /** How many jobs to give it at once. It is more than most computers have processors: a job with Connect waits for an election. */
    public static final int AT_ONCE = 10;

    private static final int VALIDATIONS_AT_ONCE = 4;

    private final LoneMachine lone;

    /** Starts one for all clusters that have the versions of this one. Its image must exist. */
    public Parser(Host host, Topology base) {
        this.lone = host.engine().get().loneMachine(JobCluster.versions(base));
    }

    /**
     * The jobs of files that run together.
     *
     * @param withBatchJobs whether these will run, too
     * @throws JobFileException if a file is wrong, or Nomad calls a job invalid that will run
     */
    public List<AdaptedJob> read(List<JobFile> files, Topology base, boolean withBatchJobs) {
        return readEach(SharedVariables.declare(files), base, withBatchJobs);
    }

    /** Reads files that know which of their variables are for others. */
    public List<AdaptedJob> readEach(List<JobFile> files, Topology base, boolean withBatchJobs) {
        List<AdaptedJob> jobs = files.stream().map(file -> read(file, base)).toList();
        jobs.forEach(job -> JobObstacles.requireArtifactsUsed(job, jobs));
        // One that lacks a variable is refused for that.
        List<AdaptedJob> complete = ParsedJobs.running(jobs, withBatchJobs).stream()
                .filter(job -> job.unset().isEmpty())
                .toList();
        Topology topology = ClusterFit.complete(base, complete).topology();
        try {
            Parallel.forEach(
                    VALIDATIONS_AT_ONCE, complete, job -> JobObstacles.requireValid(job, lone.machine(), topology));
        } catch (JobFileException e) {
            throw new JobRefusal(JobRefusal.obstacle(e).changing(text -> JobCluster.withoutSecrets(jobs, text)));
        }
        return jobs;
    }

    /** The job of one file, whether it is valid or not. */
    public AdaptedJob read(JobFile file, Topology base) {
        try {
            return JobAdapter.of(file, base, one -> JobParser.of(one).parse(lone.machine(), base));
        } catch (JobFileException e) {
            throw new JobRefusal(JobRefusal.obstacle(e).changing(text -> GivenValues.hide(file, text)));
        }
    }

    /** What each of some files tells by itself. */
    public List<DryRun> examine(List<JobFile> files, Topology base, JobCluster cluster) {
        return examine(files, base, cluster, Suspicions.OF_FILE);
    }

    public List<DryRun> examine(List<JobFile> files, Topology base, JobCluster cluster, Suspicions suspicions) {
        return SharedVariables.declare(files).stream()
                .map(file -> DryRun.of(file, lone.machine(), base, jobs -> cluster.fit(base, jobs), suspicions::of))
                .toList();
    }

    @Override
    public void close() {
        lone.close();
    }
}
