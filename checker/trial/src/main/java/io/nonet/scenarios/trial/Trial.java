package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.fix.Fix;
import io.nonet.trial.internal.fix.FoundChanges;
import io.nonet.trial.internal.fix.SameCluster;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.round.RecordRequests;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOutcome.End;
import io.nonet.trial.internal.run.TrialRequest;
import io.nonet.trial.internal.run.TrialRun;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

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
public final class Trial {

    private final List<JobFile> files;
    private final TrialRequest.Builder builder;
    private Function<OldFiles, List<JobFile>> oldVersions = any -> List.of();

    private Trial(List<JobFile> files) {
        this.files = files;
        this.builder = new TrialRequest.Builder(files);
    }

    /** A trial of jobs that run together, and are judged together. They start in the order in which they look each other up. */
    public static Trial of(JobFile... files) {
        return of(List.of(files));
    }

    /**
     * Returns a trial of a list of jobs that run together.
     *
     * @throws IllegalArgumentException if it is empty
     */
    public static Trial of(List<JobFile> files) {
        if (files.isEmpty()) {
            throw new IllegalArgumentException("Expected at least one job file, found none");
        }
        return new Trial(List.copyOf(files));
    }

    /**
     * Chooses the disturbances; by default the seven that every job must expect, and those that the files call for. They run in the order of {@link Disturbance}. With none, the
     * trial passes once the jobs are healthy, or done if they are batch jobs.
     *
     * <p>One that the cluster has too few nodes for, or that would affect nothing, is skipped. If it was chosen here, the trial is then at
     * best inconclusive. The default, and a choice of all there are, mean those that apply.
     */
    public Trial against(Disturbance... chosen) {
        return against(List.of(chosen));
    }

    public Trial against(Collection<Disturbance> chosen) {
        builder.selection(Selection.of(chosen));
        return this;
    }

    /**
     * Begins with these old versions of the jobs, rolls the new ones out over them, and goes back. The chosen disturbances follow; with
     * {@code against(Disturbance.RELEASE)} there are no others.
     */
    public Trial from(JobFile... old) {
        List<JobFile> given = List.of(old);
        oldVersions = any -> given;
        return this;
    }

    /**
     * Begins with the files as they were in a revision of their Git repository, rolls the new ones out over them, and goes back.
     *
     * @param revision such as {@code HEAD~1}
     */
    public Trial from(String revision) {
        requireNonNull(revision, "revision");
        oldVersions = git -> git.inRevision(revision, files);
        return this;
    }

    /** Aims the disturbances at the instances of one service, and sends only this one the request of its check. */
    public Trial service(String name) {
        builder.service(name);
        return this;
    }

    /** Adds a request, which its service gets instead of that of its check; see {@link ServiceRequest#parse}. */
    public Trial request(String request) {
        return request(ServiceRequest.parse(request));
    }

    public Trial request(ServiceRequest request) {
        builder.request(requireNonNull(request, "request"));
        return this;
    }

    /**
     * Writes numbered records to an HTTP service by its own API, and reads them back from each instance after each disturbance.
     *
     * @param requests one that writes record {@code {n}} and one that reads it, such as
     *     {@code files PUT /files/{n} hello -> GET /files/{n}}; {@code docs/verdicts.md#a-single-instance} has the other forms
     * @throws JobFileException if the text has another form
     */
    public Trial records(String requests) {
        builder.records(RecordRequests.parse(requests, ServiceRequest::parse));
        return this;
    }

    /**
     * How long Nonet waits for an answer; by default 3 s, and for a slow service as long as it needs.
     *
     * @throws JobFileException unless it is more than zero, and at most 2 min
     */
    public Trial requestTimeout(Duration timeout) {
        builder.requestTimeout(timeout);
        return this;
    }

    /**
     * Keeps each fault, and each drained client, this much longer.
     *
     * @throws JobFileException if it is more than an hour
     */
    public Trial hold(Duration time) {
        builder.hold(time);
        return this;
    }

    /**
     * How long a service or a single instance may be down. Requests may fail while a single instance is, in any disturbance.
     *
     * @throws JobFileException if it is more than an hour
     */
    public Trial maxOutage(Duration time) {
        builder.maxOutage(time);
        return this;
    }

    /**
     * Says that callers try a request that has failed once more, at another instance, as proxies do. A failure then does not count if the
     * next request succeeds.
     */
    public Trial withRetry() {
        builder.retries(true);
        return this;
    }

    /** Says that recovery is the goal: a single instance may be down, if it comes back by itself and with its data. */
    public Trial withRecovery() {
        builder.recovery(true);
        return this;
    }

    /** Sets a check of your own. A run of it that takes longer than a minute is interrupted, and has failed. */
    public Trial check(JobCheck own) {
        builder.check(own);
        return this;
    }

    /** Sends the requests of services with its tags through a real load balancer, as a browser would. Only for clusters on Docker. */
    public Trial through(Balancer balancer) {
        builder.through(balancer);
        return this;
    }

    /**
     * Says that the data of a service, or that under a path in a task, may be lost. May be called several times.
     *
     * @param serviceOrPath such as {@code redis} or {@code /var/cache/app}; a path has a slash
     */
    public Trial cache(String serviceOrPath) {
        builder.cache(serviceOrPath);
        return this;
    }

    /** Writes no records to the jobs' databases and brokers. They then get only what their checks ask. */
    public Trial withoutWrites() {
        builder.writes(false);
        return this;
    }

    /** The seed by which tasks and clients are picked; by default 0. */
    public Trial seed(long value) {
        builder.seed(value);
        return this;
    }

    /**
     * Blames the jobs without a control. Else a failure on a version that Nonet was never tested with counts only if a known-good job of
     * Nonet's survives the same disturbance.
     */
    public Trial withoutControl() {
        builder.hasControl(false);
        return this;
    }

    /**
     * Runs the trial on a ready cluster, and records it on that cluster's timeline. Heals all its faults, and leaves the jobs running
     * unless a {@linkplain #withoutControl control} has replaced them. What goes wrong in the cluster makes the result inconclusive.
     *
     * @throws JobFileException if a file is wrong, the cluster cannot run its job, or the jobs have no service of a given name
     */
    public TrialResult run(Cluster cluster) {
        return run(List.of(cluster));
    }

    /**
     * Runs the trial on several clusters at once. Each runs all jobs, and takes the next disturbance when it is free. The timeline of the
     * first gets the results of all.
     */
    public TrialResult run(List<Cluster> clusters) {
        try (OldFiles git = new OldFiles()) {
            TrialRequest request = builder.oldFiles(oldVersions.apply(git)).build();
            return TrialRun.run(request, cluster -> ParsedJobs.on(cluster, request), clusters);
        }
    }

    /**
     * Rehearses a change of the agents in place of the disturbances, as {@code nonet rehearse} does. The result has survived if the change
     * is safe. Use a cluster of its own, such as that of {@code @NonetTest(fresh = true)}: a snapshot and the way back replace its state.
     *
     * @throws JobFileException as {@link #run(Cluster)} does, and if nothing differs
     * @throws io.nonet.cluster.EnvironmentUnusableException for a downgrade, or a jump that the vendor does not support
     */
    public TrialResult rehearse(Cluster cluster, Change change) {
        PlannedChange planned = new PlannedChange(change.on(cluster.topology()), change.snapshot());
        planned.requirePossible();
        TrialRequest request = builder.build().rehearsing(planned);
        return planned.whyPointless()
                .map(words -> new Ending(Verdict.INCONCLUSIVE, words).result(List.of(), List.of()))
                .orElseGet(() -> TrialRun.run(request, one -> ParsedJobs.on(one, request), List.of(cluster)));
    }

    /**
     * Runs the trial, writes its advice into copies of the files, tries those, and keeps what helps. It changes no file on the disk. It
     * removes the jobs from the cluster after each trial, but not what they have written to host volumes.
     *
     * @throws JobFileException as {@link #run(Cluster)} does
     */
    public FixResult fix(Cluster cluster) {
        try (OldFiles git = new OldFiles()) {
            TrialRequest request = builder.oldFiles(oldVersions.apply(git)).build();
            Story story = new Story(cluster.timeline());
            Fix fix = new Fix(request, Map.of(), new SameCluster(cluster)::run, line -> story.step(line, () -> {}));
            if (fix.before.end() == End.REFUSED) {
                throw new JobFileException(fix.before.result().reason());
            }
            FoundChanges found = fix.search();
            return new FixResult(
                    fix.before.result(),
                    found.after().orElse(fix.before).result(),
                    found.kept().stream().map(kept -> kept.advice()).toList(),
                    fix.files(found));
        }
    }
}
