package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.junit.Story;
import io.nonet.observe.Finding;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The job files of a {@link TrialRequest} as Nomad has parsed them, in their order.
 *
 * @param old the old versions of some of them
 */
public record ParsedJobs(List<AdaptedJob> jobs, List<AdaptedJob> old) {
    public ParsedJobs {
        jobs = List.copyOf(jobs);
        old = List.copyOf(old);
    }

    /**
     * Has a cluster parse them.
     *
     * @throws JobFileException if a file is wrong
     */
    public static ParsedJobs on(
            Cluster cluster,
            ClusterDirectory directory,
            Machines machines,
            AgentSystems systems,
            TrialRequest request) {
        Story story = new Story(cluster.timeline());
        Function<JobFile, AdaptedJob> parser = file -> story.step(
                "read job file " + file.name(),
                () -> JobAdapter.of(
                        file,
                        cluster.topology(),
                        one -> JobParser.of(one).parse(cluster, directory, machines, systems)));
        return of(
                request,
                files -> SharedVariables.declare(files).stream().map(parser).toList());
    }

    /** Parses them with any parser of files that run together. */
    public static ParsedJobs of(TrialRequest request, Function<List<JobFile>, List<AdaptedJob>> parser) {
        List<AdaptedJob> jobs = parser.apply(request.files());
        request.requireCachesIn(jobs);
        List<JobFile> old = request.oldFiles().stream()
                .map(file -> JobSource.of(file)
                        .withReading(JobSource.of(file).reading().asOldVersion()))
                .toList();
        if (old.isEmpty()) {
            return new ParsedJobs(jobs, List.of());
        }
        // A variable may be new.
        List<JobFile> both = SharedVariables.declare(
                Stream.concat(old.stream(), request.files().stream()).toList());
        return new ParsedJobs(jobs, OldVersions.blamed(() -> parser.apply(both.subList(0, old.size()))));
    }

    /** Returns those of the jobs that run. Beside jobs that go on, a batch job is left out of a trial with disturbances. */
    public static List<AdaptedJob> running(List<AdaptedJob> jobs, boolean onlyStarts) {
        List<AdaptedJob> lasting =
                jobs.stream().filter(job -> !job.model().isBatch()).toList();
        return onlyStarts || lasting.isEmpty() ? jobs : lasting;
    }

    public List<AdaptedJob> running(boolean onlyStarts) {
        return running(jobs, onlyStarts);
    }

    /** The end of a trial whose jobs the user's own agents would refuse, with a finding for each refusal; empty if they would not. */
    public Optional<TrialResult> refusedBy(Topology topology) {
        List<Finding> findings = jobs.stream()
                .flatMap(job -> JobObstacles.refusals(job, topology).stream()
                        .map(refusal -> Findings.of(
                                FindingType.CANNOT_RUN,
                                refusal.prefixed(job.file().name() + ": "))))
                .toList();
        if (findings.isEmpty()) {
            return Optional.empty();
        }
        String reason = findings.stream().map(Finding::text).collect(Collectors.joining("\n"));
        return Optional.of(new TrialResult(Verdict.FAILED, reason, List.of(), List.of(), Substitutes.NONE, findings));
    }

    public List<AdaptedJob> ofAllVersions() {
        return Stream.concat(jobs.stream(), old.stream()).toList();
    }

    /** Returns a copy with the disturbances that its jobs make relevant in this cluster. */
    public static TrialRequest forJobs(TrialRequest request, ParsedJobs parsed, Topology topology) {
        return request.with(
                request.files(),
                request.selection()
                        .forJobs(
                                parsed.running(request.onlyStarts()).stream()
                                        .map(AdaptedJob::model)
                                        .toList(),
                                topology,
                                request.limits()));
    }
}
