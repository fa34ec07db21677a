package io.nonet.trial.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Story;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Change;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.FixResult;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.fix.Fix;
import io.nonet.trial.internal.fix.FoundChanges;
import io.nonet.trial.internal.fix.SameCluster;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.rollout.AgentChange;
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

/** Collects what a user's program chooses for a trial, and runs it. */
public final class PlannedTrial implements Trial {

    private final List<JobFile> files;
    private final TrialRequest.Builder builder;
    private Function<OldFiles, List<JobFile>> oldVersions = any -> List.of();

    PlannedTrial(List<JobFile> files) {
        this.files = files;
        this.builder = new TrialRequest.Builder(files);
    }

    @Override
    public Trial against(Disturbance... chosen) {
        return against(List.of(chosen));
    }

    @Override
    public Trial against(Collection<Disturbance> chosen) {
        builder.selection(Selection.of(chosen));
        return this;
    }

    @Override
    public Trial from(JobFile... old) {
        List<JobFile> given = List.of(old);
        oldVersions = any -> given;
        return this;
    }

    @Override
    public Trial from(String revision) {
        requireNonNull(revision, "revision");
        oldVersions = git -> git.inRevision(revision, files);
        return this;
    }

    @Override
    public Trial service(String name) {
        builder.service(name);
        return this;
    }

    @Override
    public Trial request(String request) {
        return request(ServiceRequest.parse(request));
    }

    @Override
    public Trial request(ServiceRequest request) {
        builder.request(requireNonNull(request, "request"));
        return this;
    }

    @Override
    public Trial records(String requests) {
        builder.records(RecordRequests.parse(requests, ServiceRequest::parse));
        return this;
    }

    @Override
    public Trial requestTimeout(Duration timeout) {
        builder.requestTimeout(timeout);
        return this;
    }

    @Override
    public Trial hold(Duration time) {
        builder.hold(time);
        return this;
    }

    @Override
    public Trial maxOutage(Duration time) {
        builder.maxOutage(time);
        return this;
    }

    @Override
    public Trial withRetry() {
        builder.retries(true);
        return this;
    }

    @Override
    public Trial withRecovery() {
        builder.recovery(true);
        return this;
    }

    @Override
    public Trial check(JobCheck own) {
        builder.check(own);
        return this;
    }

    @Override
    public Trial through(Balancer balancer) {
        builder.through(balancer);
        return this;
    }

    @Override
    public Trial cache(String serviceOrPath) {
        builder.cache(serviceOrPath);
        return this;
    }

    @Override
    public Trial withoutWrites() {
        builder.writes(false);
        return this;
    }

    @Override
    public Trial seed(long value) {
        builder.seed(value);
        return this;
    }

    @Override
    public Trial withoutControl() {
        builder.hasControl(false);
        return this;
    }

    @Override
    public TrialResult run(Cluster cluster) {
        return run(List.of(cluster));
    }

    @Override
    public TrialResult run(List<Cluster> clusters) {
        try (OldFiles git = new OldFiles()) {
            TrialRequest request = builder.oldFiles(oldVersions.apply(git)).build();
            return TrialRun.run(
                    request,
                    cluster ->
                            ParsedJobs.on(cluster, cluster.directory(), cluster.machines(), cluster.systems(), request),
                    clusters);
        }
    }

    @Override
    public TrialResult rehearse(Cluster cluster, Change change) {
        AgentChange agents = new AgentChange(change.before(cluster.topology()), change.after(cluster.topology()));
        PlannedChange planned = new PlannedChange(agents, change.snapshot());
        planned.requirePossible();
        TrialRequest request = builder.build().rehearsing(planned);
        return planned.whyPointless()
                .map(words -> new Ending(Verdict.INCONCLUSIVE, words).result(List.of(), List.of()))
                .orElseGet(() -> TrialRun.run(
                        request,
                        one -> ParsedJobs.on(one, one.directory(), one.machines(), one.systems(), request),
                        List.of(cluster)));
    }

    @Override
    public FixResult fix(Cluster cluster) {
        try (OldFiles git = new OldFiles()) {
            TrialRequest request = builder.oldFiles(oldVersions.apply(git)).build();
            RunningCluster running = RunningCluster.of(cluster);
            Story story = new Story(cluster.timeline());
            Fix fix = new Fix(
                    request,
                    Map.of(),
                    new SameCluster(running, running.directory(), running.machines(), running.systems())::run,
                    line -> story.step(line, () -> {}));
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

    /** Lets {@link Trial#of} find this class. */
    public static final class Provider implements Trial.Factory {
        @Override
        public Trial of(List<JobFile> files) {
            return new PlannedTrial(files);
        }
    }
}
