package io.nonet.trial.internal.run;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.NomadChanges;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.jobs.internal.values.SecretValues;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.trial.internal.disturb.Rehearsal;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.AppArmorProfiles;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.traffic.EdgeBalancer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Runs the part of a trial ({@code nonet try}) that takes place on one cluster. It parses and plans the jobs, and then runs one disturbance
 * after the other until none is left.
 */
final class ClusterTrial {

    private final TrialRequest request;
    private final DisturbanceQueue queue;
    private final TrialCluster place;
    private final RunningCluster cluster;
    private final ResultLog log;

    private final ClusterErrors errors;
    private final JobsUnderLoad load;

    private Substitutes substitutes = Substitutes.NONE;
    private Optional<Rehearsal> rehearsal = Optional.empty();

    /**
     * Starts the cluster.
     *
     * @param mayPutOff whether a round that the host may have spoilt is left in the queue, to be repeated without other clusters
     * @param recorder records a result, and returns it without secrets
     */
    ClusterTrial(
            TrialRequest request,
            DisturbanceQueue queue,
            TrialCluster place,
            boolean mayPutOff,
            UnaryOperator<JobTried> recorder) {
        this.request = request;
        this.queue = queue;
        this.place = place;
        this.cluster = place.start();
        this.log = new ResultLog(
                request,
                queue,
                place,
                cluster.topology(),
                () -> RefusedCalls.read(cluster, cluster.machines()),
                mayPutOff,
                recorder,
                ClusterTrial::runBaseline);
        this.errors = new ClusterErrors(cluster, cluster.clients());
        this.load = new JobsUnderLoad(request, queue, place, cluster, log, errors);
    }

    Substitutes substitutes() {
        return substitutes;
    }

    /** Whether the host or the cluster was in trouble when the jobs failed to start. */
    boolean hadTrouble() {
        return load.hadTrouble();
    }

    /** The results so far. */
    List<JobTried> results() {
        return log.results();
    }

    /**
     * Runs disturbances from the queue, which other clusters share.
     *
     * @param parser gives the jobs, which it may have read before
     * @return why it ended early; empty if it did not
     * @throws JobFileException if a file or a choice of the user is wrong
     */
    Optional<Ending> run(Function<RunningCluster, ParsedJobs> parser) {
        try {
            cluster.timeline().keepSecret(request.secrets().get());
            // A service may repeat a body in its answer, which the run records.
            cluster.timeline().keepSecret(SecretValues.toHide(request.bodies()));
            ParsedJobs parsed = parser.apply(cluster);
            Optional<TrialResult> refused = parsed.refusedBy(cluster.topology());
            if (refused.isPresent()) {
                return Optional.of(new Ending(Verdict.FAILED, refused.get().reason(), FindingType.CANNOT_RUN));
            }
            parsed.jobs().forEach(job -> JobObstacles.requireArtifactsUsed(job, parsed.jobs()));
            UnaryOperator<List<AdaptedJob>> withoutLuck =
                    some -> request.onlyStarts() ? some : Splays.removed(some, parsed.ofAllVersions());
            List<AdaptedJob> old = withoutLuck.apply(OldVersions.of(parsed.jobs(), parsed.old()).stream()
                    .filter(job -> !job.model().isBatch())
                    .toList());
            List<AdaptedJob> read = withoutLuck.apply(running(parsed));
            request.requireCachesIn(read);
            LeftOutSettings.gaps(cluster.topology())
                    .forEach(gap -> Notes.add(cluster.timeline(), NoteType.SETTING_LEFT_OUT, gap));
            request.change()
                    .flatMap(change ->
                            change.agents().filesOn(cluster.topology()).get(0).missingTokens())
                    .ifPresent(words -> Notes.add(cluster.timeline(), NoteType.PROVIDED, words));
            rehearsal = request.change().map(change -> new Rehearsal(cluster, change, parsed.jobs()));
            TrialJobs jobs = TrialJobs.plan(cluster, read);
            rehearsal.ifPresent(Rehearsal::rememberState);
            place.hasImages();
            substitutes = jobs.all.stream().map(job -> job.substitutes).reduce(Substitutes.NONE, Substitutes::and);
            specs(read).forEach(queue.differences::addJob);
            // Nothing of a batch job runs between the rounds.
            List<Group> asked = jobs.areBatchJobs() && !request.onlyStarts() ? List.of() : jobs.groups();
            List<ServiceProbe> probes = ServiceProbe.choose(asked, request.service(), request.requests());

            var unusedUntilTheJobsRun = request.recordsByProbe(probes, asked);
            request.through().ifPresent(balancer -> EdgeBalancer.requireTags(balancer, probes));
            new FileChoice(jobs.groups(), cluster.topology())
                    .leftOutBy(request.selection().all())
                    .forEach((one, words) ->
                            queue.notChosen(one, cluster.timeline().redaction().apply(words)));
            Selection own = request.selection().only(place::takes);
            TrialPlan plan = specs(old).equals(specs(read))
                    ? TrialPlan.ofUnchanged(own, cluster.topology(), jobs.groups())
                    : TrialPlan.of(own, cluster.topology(), jobs.groups());
            plan.lacks()
                    .ifPresent(lacks -> Notes.notCovered(
                            cluster.timeline(), "Left out, since the cluster has too few nodes: " + lacks + "."));
            plan.skips().stream().filter(skip -> queue.take(skip.disturbance())).forEach(skip -> log.skip(jobs, skip));
            if (!queue.has(place::takes) && !request.onlyStarts()) {
                return Optional.empty();
            }
            errors.missingServices.addAll(jobs.missingServices(jobs.groups()));
            errors.missingServices.forEach(text -> Notes.notCovered(cluster.timeline(), text));
            Optional<Ending> ending;
            RepeatedWork changes = new NomadChanges(cluster).watch();
            try {
                if (queue.has(one -> place.takes(one) && Selection.OF_RELEASE.contains(one))) {
                    TrialJobs released = new ReleaseTrial(cluster, queue, load).run(old, jobs, probes);
                    if (queue.has(place::takes)) {
                        released.remove();
                    }
                }
                ending = queue.has(place::takes) || request.onlyStarts()
                        ? load.run(jobs, probes, this::play)
                        : Optional.empty();
                ending.filter(end -> end.verdict() == Verdict.FAILED)
                        .ifPresent(end -> new AppArmorProfiles(cluster, cluster.machines())
                                .requireNoneToBlame(jobs, end.reason()));
            } catch (RuntimeException | AssertionError e) {
                ending = Optional.of(errors.notTheJobsFault(e));
            } finally {
                CleanUp.run(cluster.timeline(), "stop watching the allocations", changes::close);
            }
            return log.afterControl(jobs, ending);
        } catch (RuntimeException | AssertionError e) {
            return Optional.of(errors.notTheJobsFault(e));
        } finally {
            rehearsal.ifPresent(Rehearsal::close);
            log.end();
        }
    }

    private void play(Rounds rounds) {
        rehearsal.ifPresentOrElse(own -> rounds.rehearse(queue, own), () -> rounds.run(queue));
    }

    private static List<JobSpec> specs(List<AdaptedJob> jobs) {
        return jobs.stream().map(AdaptedJob::spec).toList();
    }

    /** The jobs to run. */
    private List<AdaptedJob> running(ParsedJobs parsed) {
        List<AdaptedJob> running = parsed.running(request.onlyStarts());
        if (request.change().isPresent()) {
            // A rehearsal runs batch jobs itself, and needs one that gets requests.
            return running.get(0).model().isBatch()
                    ? List.of(JobAdapter.of(
                            KnownGoodJob.anyFor(cluster.topology()),
                            file -> JobParser.of(file)
                                    .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())))
                    : running;
        }
        List<AdaptedJob> batch =
                parsed.jobs().stream().filter(job -> !running.contains(job)).toList();
        for (AdaptedJob job : batch) {
            String name = job.file().name();
            Notes.notCovered(
                    cluster.timeline(), name + " is left out: its job ends by itself. Try it without the others.");
            if (!request.foundInFolder().contains(name)) {
                queue.notDone(
                        FindingType.INCONCLUSIVE,
                        name + " was not tried, since its job ends by itself. Leave it out, or name its folder.");
            }
        }
        return running;
    }

    static BaselineTrial.Result runBaseline(
            TrialRequest request,
            List<Disturbance> disturbances,
            RunningCluster cluster,
            UnaryOperator<JobTried> recorder) {
        ClusterTrial part = new ClusterTrial(
                request, new DisturbanceQueue(disturbances, List.of()), TrialCluster.of(cluster), false, recorder);
        Optional<Ending> ending =
                part.run(own -> ParsedJobs.on(own, own.directory(), own.machines(), own.systems(), request));
        return new BaselineTrial.Result(part.results(), ending);
    }
}
