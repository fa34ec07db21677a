package io.nonet.trial.internal.run;

import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.junit.Story;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.Release;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.facts.ToleranceWords;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records the results of the disturbances on one cluster. On a version that was never tested, failures first wait for their {@link BaselineRun}. */
final class ResultLog {
    private final TrialRequest request;
    private final BaselineTrial baseline;
    private final DisturbanceQueue queue;
    private final TrialCluster place;
    private final String shape;
    private final Optional<String> run;
    final boolean mayPutOff;
    final RefusedCallWatch refused;
    private final Story story;
    private final UnaryOperator<JobTried> recorder;
    /** The versions on which a failure needs a control; empty if it needs none. */
    private final Optional<String> untested;

    private final List<JobTried> results = new ArrayList<>();
    private final List<JobTried> suspected = new ArrayList<>();

    /** {@link ClusterTrial} explains the parameters. */
    ResultLog(
            TrialRequest request,
            DisturbanceQueue queue,
            TrialCluster place,
            Topology topology,
            Supplier<RefusedCalls> refusedCalls,
            boolean mayPutOff,
            UnaryOperator<JobTried> recorder,
            BaselineTrial baseline) {
        this.baseline = baseline;
        this.refused = new RefusedCallWatch(topology, place.timeline(), refusedCalls);
        this.request = request;
        this.queue = queue;
        this.place = place;
        this.shape = SmallestTopology.words(topology);
        this.run = place.timeline().snapshot().values(RunStarted.class).stream()
                .map(RunStarted::runId)
                .findFirst();
        this.mayPutOff = mayPutOff;
        this.story = new Story(place.timeline());
        this.recorder = recorder;
        this.untested = request.hasControl() ? Release.untested(topology) : Optional.empty();
    }

    /** Returns the results that were recorded so far. */
    List<JobTried> results() {
        return List.copyOf(results);
    }

    /** Whether it has results, and no job has failed it. */
    boolean isSurvived(Disturbance disturbance) {
        List<JobTried> own = of(disturbance, results);
        return !own.isEmpty()
                && of(disturbance, suspected).isEmpty()
                && own.stream().noneMatch(one -> one.verdict() == Verdict.FAILED);
    }

    private static List<JobTried> of(Disturbance disturbance, List<JobTried> all) {
        return all.stream()
                .filter(one -> one.disturbance().equals(disturbance.label()))
                .toList();
    }

    /** Takes the verdicts that were made of a record. */
    void add(List<Disturbance> round, RoundRecord record, List<JobTried> verdicts) {
        if (reasonToRepeat(verdicts).isEmpty()) {
            queue.differences.addRound(record, verdicts);
        }
        add(round, verdicts, one -> RoundJudge.mayFail(record, one));
    }

    /**
     * Takes the verdicts of a round, one for each job. They hold for each of its disturbances.
     *
     * @param mayFail which requests to a verdict's job may fail
     */
    void add(List<Disturbance> round, List<JobTried> verdicts, Function<JobTried, String> mayFail) {
        refused.look();
        Optional<String> trouble = reasonToRepeat(verdicts);
        if (mayPutOff && trouble.isPresent()) {
            round.forEach(one -> putOff(one, trouble.get()));
            return;
        }
        Disturbance first = round.get(0);
        Optional<String> unproved = verdicts.stream()
                .flatMap(one -> one.findings().stream())
                .filter(FindingType.NOT_SHOWN::matches)
                .map(Finding::text)
                .findFirst();
        if (unproved.isPresent()
                && request.selection().calledFor().containsKey(first)
                && verdicts.stream().noneMatch(one -> one.verdict() == Verdict.FAILED)) {
            // Nobody has asked for it, so it does not put the other results in doubt.
            skip(new TrialPlan.Skip(
                    first,
                    false,
                    "it showed nothing. " + unproved.get().lines().findFirst().orElse(""),
                    Optional.empty()));
            return;
        }
        for (Disturbance disturbance : round) {
            List<String> others = round.stream()
                    .filter(other -> other != disturbance)
                    .map(Disturbance::label)
                    .toList();
            finish(
                    disturbance,
                    verdicts.stream()
                            .map(one -> completed(
                                    one,
                                    disturbance.label(),
                                    queue,
                                    Optional.of(new JobTried.Conditions(mayFail.apply(one), shape, run, others))))
                            .toList());
        }
    }

    /** What trouble has spoilt in a round. Empty if nothing, or if a failure of any job stands: a repeat must not replace that. */
    static Optional<String> reasonToRepeat(List<JobTried> verdicts) {
        if (verdicts.stream().anyMatch(result -> result.verdict() == Verdict.FAILED)) {
            return Optional.empty();
        }
        return verdicts.stream()
                .filter(FindingType.CLUSTER_TROUBLE::isIn)
                .map(JobTried::reason)
                .findFirst();
    }

    /** Keeps an attempt in the report that gets no result of its own. */
    void keepAttempt(Disturbance disturbance, String reason) {
        Notes.incident(
                place.timeline(),
                "An attempt at " + disturbance.label() + " was inconclusive, and does not count. " + reason);
    }

    /** Takes a round that broke off after it had seen safety violations. The jobs without any get its ending. */
    void addBrokenOff(
            TrialJobs jobs, List<Disturbance> round, Ending ending, Function<TrialJob, List<Finding>> violations) {
        List<JobTried> verdicts = new ArrayList<>();
        for (TrialJob job : jobs.all) {
            List<Finding> own = violations.apply(job);
            String reason = own.stream().map(finding -> finding.text() + "\n").collect(Collectors.joining())
                    + "Then the round broke off: " + ending.reason();
            verdicts.add(result(job, round.get(0), own.isEmpty() ? ending : new Ending(Verdict.FAILED, reason), own));
        }
        add(
                round,
                verdicts,
                any -> ToleranceWords.words(DisturbanceActions.of(round).impact(), request.limits(), List.of()));
    }

    /** Takes the ending of a round that has shown nothing about the jobs. */
    void addInVain(TrialJobs jobs, Disturbance disturbance, Ending ending) {
        if (mayPutOff && ending.verdict() != Verdict.UNSUPPORTED) {
            putOff(disturbance, ending.reason());
        } else {
            add(
                    List.of(disturbance),
                    forAll(jobs, disturbance, ending, List.of()),
                    any -> ToleranceWords.words(
                            DisturbanceActions.of(disturbance).impact(), request.limits(), List.of()));
        }
    }

    private void putOff(Disturbance disturbance, String why) {
        String what = "will be repeated without other clusters";
        keepAttempt(disturbance, why);
        story.step(disturbance.label() + " " + what, () -> place.passesOver(disturbance, what));
    }

    private void finish(Disturbance disturbance, List<JobTried> verdicts) {
        queue.finish(disturbance);
        for (JobTried unjudged : verdicts) {
            JobTried result = refused.judge(unjudged);
            if (untested.isPresent()
                    && result.verdict() == Verdict.FAILED
                    && !FindingType.hasSafetyViolation(result)
                    && DisturbanceActions.of(disturbance).hasControl()) {
                story.step(
                        result.disturbance() + ", " + Phrases.verdict(result) + "; a baseline run follows", () -> {});
                suspected.add(result);
            } else {
                publish(result);
            }
        }
        if (of(disturbance, suspected).isEmpty()) {
            place.tried(disturbance, of(disturbance, results));
        } else {
            place.passesOver(disturbance, "waits for a baseline run");
        }
    }

    /** Returns one equal result for each job. */
    private static List<JobTried> forAll(
            TrialJobs jobs, Disturbance disturbance, Ending ending, List<Finding> findings) {
        return jobs.all.stream()
                .map(job -> result(job, disturbance, ending, findings))
                .toList();
    }

    private static JobTried result(TrialJob job, Disturbance disturbance, Ending ending, List<Finding> findings) {
        return new JobTried(
                disturbance.label(),
                ending.verdict(),
                ending.reason(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new Details(job.id(), job.file, List.of(), List.of(), findings, List.of())));
    }

    /** A skipped disturbance has a result of its own if it was asked for by name. Else all results say that they do not cover it. */
    void skip(TrialJobs jobs, TrialPlan.Skip skip) {
        if (skip.isNamed()) {
            String reason = skip + ".";
            finish(
                    skip.disturbance(),
                    forAll(
                            jobs,
                            skip.disturbance(),
                            new Ending(Verdict.INCONCLUSIVE, reason),
                            List.of(FindingType.SKIPPED.finding(reason))));
        } else {
            skip(skip);
        }
    }

    private void skip(TrialPlan.Skip skip) {
        story.step(
                skip.toString(),
                () -> queue.leftOut(place.timeline().redaction().apply(skip.toString())));
        queue.finish(skip.disturbance());
        place.passesOver(
                skip.disturbance(),
                "skipped, because " + place.timeline().redaction().apply(skip.because()));
    }

    /** Runs one control for all failures that need it, and records them as they stand then. Returns the ending as it stands. */
    Optional<Ending> afterControl(TrialJobs jobs, Optional<Ending> early) {
        if (early.isPresent()) {
            refused.look();
        }
        Optional<Ending> ending = early.map(refused::judge);
        boolean didNotStart =
                ending.filter(own -> own.verdict() == Verdict.FAILED).isPresent();
        if (untested.isEmpty() || (suspected.isEmpty() && !didNotStart)) {
            return ending;
        }
        // A trial without a disturbance starts no job, so a control of the start gets the shortest.
        BaselineRun control = BaselineRun.run(
                jobs.all.stream().<RunningJob>map(job -> job.running).toList(),
                untested.get(),
                didNotStart ? List.of(Disturbance.KILLED_TASK) : suspects(),
                request.seed(),
                request.limits().hold(),
                baseline);
        publishSuspected(control);
        return didNotStart ? ending.map(control::judge) : ending;
    }

    /** Records the failures that have not had their control, and will have none. */
    void end() {
        refused.warn();
        untested.ifPresent(versions -> publishSuspected(BaselineRun.notRun(versions, "the trial ended before")));
    }

    private List<Disturbance> suspects() {
        return request.selection().only(one -> !of(one, suspected).isEmpty()).all();
    }

    private void publishSuspected(BaselineRun control) {
        suspected.stream().map(control::judge).forEach(this::publish);
        suspects().forEach(one -> place.tried(one, of(one, results)));
        suspected.clear();
    }

    private void publish(JobTried result) {
        JobTried withoutSecrets = recorder.apply(notCovering(queue, result));
        results.add(withoutSecrets);
        withoutSecrets.findings().stream()
                .filter(FindingType.DUPLICATE_NAME::matches)
                .forEach(finding -> Notes.incident(place.timeline(), finding.text()));
    }

    /** Returns the result with a note that it does not cover the skipped disturbances. */
    static JobTried notCovering(DisturbanceQueue queue, JobTried result) {
        return completed(result, result.disturbance(), queue, result.details().flatMap(Details::conditions));
    }

    private static JobTried completed(
            JobTried result, String disturbance, DisturbanceQueue queue, Optional<JobTried.Conditions> conditions) {
        return new JobTried(
                disturbance,
                result.verdict(),
                result.reason(),
                result.requests(),
                result.failedRequests(),
                result.longestSilence(),
                result.backAfter(),
                result.leftOver(),
                result.advice(),
                result.details()
                        .map(own -> new Details(
                                own.job(),
                                own.file(),
                                own.asked(),
                                Stream.concat(own.notChecked().stream(), queue.skipped().stream())
                                        .distinct()
                                        .toList(),
                                own.findings(),
                                own.singles(),
                                conditions,
                                own.claims(),
                                queue.notChosen())));
    }
}
