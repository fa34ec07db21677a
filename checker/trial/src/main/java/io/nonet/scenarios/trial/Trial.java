package io.nonet.scenarios.trial;

import io.nonet.cluster.Cluster;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.Implementations;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Runs jobs, disturbs them in one way after another while it sends requests to their services, and tells whether they survive.
 *
 * <pre>{@code
 * TrialResult result = Trial.of(JobFile.read(Path.of("web.nomad")), JobFile.read(Path.of("api.nomad")))
 *         .against(Disturbance.DRAINED_CLIENT, Disturbance.LOST_CLIENT)
 *         .request("web GET /orders")
 *         .run(cluster);
 * result.requireSurvived();
 * }</pre>
 *
 * <p>Each method but {@code run}, {@code rehearse} and {@code fix} changes this trial and returns it. Not thread-safe. {@code docs/verdicts.md} says what a verdict means.
 */
public interface Trial {

    /** A trial of jobs that run together, and are judged together. They start in the order in which they look each other up. */
    static Trial of(JobFile... files) {
        return of(List.of(files));
    }

    /**
     * Returns a trial of a list of jobs that run together.
     *
     * @throws IllegalArgumentException if it is empty
     */
    static Trial of(List<JobFile> files) {
        if (files.isEmpty()) {
            throw new IllegalArgumentException("Expected at least one job file, found none");
        }
        return Implementations.of(Factory.class, "nonet-trial").of(List.copyOf(files));
    }

    /** What {@link #of} finds as a service. */
    interface Factory {
        Trial of(List<JobFile> files);
    }

    /**
     * Chooses the disturbances; by default the seven that every job must expect, and those that the files call for. They run in the order of {@link Disturbance}. With none, the
     * trial passes once the jobs are healthy, or done if they are batch jobs.
     *
     * <p>One that the cluster has too few nodes for, or that would affect nothing, is skipped. If it was chosen here, the trial is then at
     * best inconclusive. The default, and a choice of all there are, mean those that apply.
     */
    Trial against(Disturbance... chosen);

    Trial against(Collection<Disturbance> chosen);

    /**
     * Begins with these old versions of the jobs, rolls the new ones out over them, and goes back. The chosen disturbances follow; with
     * {@code against(Disturbance.RELEASE)} there are no others.
     */
    Trial from(JobFile... old);

    /**
     * Begins with the files as they were in a revision of their Git repository, rolls the new ones out over them, and goes back.
     *
     * @param revision such as {@code HEAD~1}
     */
    Trial from(String revision);

    /** Aims the disturbances at the instances of one service, and sends only this one the request of its check. */
    Trial service(String name);

    /** Adds a request, which its service gets instead of that of its check; see {@link ServiceRequest#parse}. */
    Trial request(String request);

    Trial request(ServiceRequest request);

    /**
     * Writes numbered records to an HTTP service by its own API, and reads them back from each instance after each disturbance.
     *
     * @param requests one that writes record {@code {n}} and one that reads it, such as
     *     {@code files PUT /files/{n} hello -> GET /files/{n}}; {@code docs/verdicts.md#a-single-instance} has the other forms
     * @throws JobFileException if the text has another form
     */
    Trial records(String requests);

    /**
     * How long Nonet waits for an answer; by default 3 s, and for a slow service as long as it needs.
     *
     * @throws JobFileException unless it is more than zero, and at most 2 min
     */
    Trial requestTimeout(Duration timeout);

    /**
     * Keeps each fault, and each drained client, this much longer.
     *
     * @throws JobFileException if it is more than an hour
     */
    Trial hold(Duration time);

    /**
     * How long a service or a single instance may be down. Requests may fail while a single instance is, in any disturbance.
     *
     * @throws JobFileException if it is more than an hour
     */
    Trial maxOutage(Duration time);

    /**
     * Says that callers try a request that has failed once more, at another instance, as proxies do. A failure then does not count if the
     * next request succeeds.
     */
    Trial withRetry();

    /** Says that recovery is the goal: a single instance may be down, if it comes back by itself and with its data. */
    Trial withRecovery();

    /** Sets a check of your own. A run of it that takes longer than a minute is interrupted, and has failed. */
    Trial check(JobCheck own);

    /** Sends the requests of services with its tags through a real load balancer, as a browser would. Only for clusters on Docker. */
    Trial through(Balancer balancer);

    /**
     * Says that the data of a service, or that under a path in a task, may be lost. May be called several times.
     *
     * @param serviceOrPath such as {@code redis} or {@code /var/cache/app}; a path has a slash
     */
    Trial cache(String serviceOrPath);

    /** Writes no records to the jobs' databases and brokers. They then get only what their checks ask. */
    Trial withoutWrites();

    /** The seed by which tasks and clients are picked; by default 0. */
    Trial seed(long value);

    /**
     * Blames the jobs without a control. Else a failure on a version that Nonet was never tested with counts only if a known-good job of
     * Nonet's survives the same disturbance.
     */
    Trial withoutControl();

    /**
     * Runs the trial on a ready cluster, and records it on that cluster's timeline. Heals all its faults, and leaves the jobs running
     * unless a {@linkplain #withoutControl control} has replaced them. What goes wrong in the cluster makes the result inconclusive.
     *
     * @throws JobFileException if a file is wrong, the cluster cannot run its job, or the jobs have no service of a given name
     */
    TrialResult run(Cluster cluster);

    /**
     * Runs the trial on several clusters at once. Each runs all jobs, and takes the next disturbance when it is free. The timeline of the
     * first gets the results of all.
     */
    TrialResult run(List<Cluster> clusters);

    /**
     * Rehearses a change of the agents in place of the disturbances, as {@code nonet rehearse} does. The result has survived if the change
     * is safe. Use a cluster of its own, such as that of {@code @NonetTest(fresh = true)}: a snapshot and the way back replace its state.
     *
     * @throws JobFileException as {@link #run(Cluster)} does, and if nothing differs
     * @throws io.nonet.cluster.EnvironmentUnusableException for a downgrade, or a jump that the vendor does not support
     */
    TrialResult rehearse(Cluster cluster, Change change);

    /**
     * Runs the trial, writes its advice into copies of the files, tries those, and keeps what helps. It changes no file on the disk. It
     * removes the jobs from the cluster after each trial, but not what they have written to host volumes.
     *
     * @throws JobFileException as {@link #run(Cluster)} does
     */
    FixResult fix(Cluster cluster);
}
