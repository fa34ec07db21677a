package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.disturb.DisturbanceAction;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.disturb.Rehearsal;
import io.nonet.trial.internal.disturb.RehearsalRounds;
import io.nonet.trial.internal.disturb.Setup;
import io.nonet.trial.internal.disturb.ShortTimers;
import io.nonet.trial.internal.disturb.VersionSwitch;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Dependency;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.rules.Report;
import io.nonet.trial.internal.rules.WithoutRound;
import io.nonet.trial.internal.verdict.Recovery;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/** Takes the running jobs of one cluster through one disturbance after another. Each is a {@link Round}. */
final class Rounds {

    private static final int MOST_REPEATS = 2;

    private final TrialRequest request;
    private final Setup setup;
    private final TrialCluster place;
    private final ResultLog log;
    private final ClusterErrors errors;
    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private final Readiness readiness;
    private final TrialJobs jobs;
    private final Story story;
    private boolean hasDisturbed;

    /** Whether the jobs can take the next disturbance as they are. */
    private boolean areBack = true;

    Rounds(TrialRequest request, Setup setup, TrialCluster place, ResultLog log, ClusterErrors errors) {
        this.request = request;
        this.setup = setup;
        this.place = place;
        this.log = log;
        this.errors = errors;
        this.cluster = setup.cluster();
        this.machines = setup.cluster().machines();
        this.systems = setup.cluster().systems();
        this.readiness = setup.cluster().readiness();
        this.jobs = setup.jobs();
        this.story = new Story(cluster.timeline());
    }

    /**
     * Runs this cluster's disturbances, and records a result of each for each job.
     *
     * @throws InconclusiveException if the jobs do not work even before the first one
     */
    void run(DisturbanceQueue queue) {
        ShortTimers timers = new ShortTimers(cluster, machines, readiness);
        try {
            for (Optional<Disturbance> next = queue.next(place::takes);
                    next.isPresent();
                    next = queue.next(place::takes)) {
                errors.requireCompleteAnswers();
                List<Disturbance> round = new ArrayList<>(List.of(next.get()));
                if (queue.together.contains(next.get())) {
                    queue.together.stream()
                            .filter(place::takes)
                            .filter(queue::take)
                            .forEach(round::add);
                }
                place.begins(round);
                if (DisturbanceActions.of(round).needsShortTimers()) {
                    areBack = timers.apply(jobs, areBack);
                }
                run(round);
            }
        } finally {
            CleanUp.run(cluster.timeline(), "restore the clients' timers", timers::close);
        }
    }

    /**
     * Rolls the new versions out over the old ones that run, and then these again. The way back needs the release, also if that has its
     * result already.
     *
     * @throws InconclusiveException if the old versions do not work
     */
    void release(DisturbanceQueue queue) {
        List<Disturbance> wanted =
                Selection.OF_RELEASE.stream().filter(queue::take).toList();
        Optional<Played> release =
                switchVersions(Disturbance.RELEASE, wanted, inVain -> prepare(List.of(Disturbance.RELEASE), inVain));
        switchVersions(Disturbance.ROLLBACK, wanted, inVain -> prepareRollback(release, inVain));
    }

    /**
     * Takes the steps without the change, then with it, and goes back.
     *
     * @throws InconclusiveException if the jobs do not work without it
     */
    void rehearse(DisturbanceQueue queue, Rehearsal rehearsal) {
        List<Disturbance> change = List.of(Disturbance.CHANGE);
        Consumer<Ending> inVain = ending -> log.addInVain(
                jobs,
                Disturbance.CHANGE,
                rehearsal
                        .failure()
                        .map(words -> new Ending(Verdict.FAILED, words, FindingType.UNSAFE_CHANGE))
                        .orElse(ending));
        Selection.OF_CHANGE.forEach(queue::take);
        Optional<Played> before = prepare(change, RehearsalRounds.withoutChange(rehearsal), inVain)
                .flatMap(round -> play(round, inVain));
        if (before.filter(own -> !Recovery.areServing(own.record())).isPresent()) {
            inVain.accept(new Ending(
                    Verdict.INCONCLUSIVE,
                    "The jobs do not come back when they are started anew, even without the change."));
        } else if (before.isPresent()) {
            Map<String, List<String>> known = new HashMap<>();
            for (JobTried one : before.get().verdicts()) {
                known.put(
                        one.details().orElseThrow().job(),
                        one.findings().stream()
                                .filter(finding -> finding.kind().equals(Finding.FAILURE))
                                .map(Report::nameOf)
                                .distinct()
                                .toList());
            }
            place.begins(change);
            areBack = true;
            prepare(change, RehearsalRounds.rollout(rehearsal, known), inVain)
                    .flatMap(round -> play(round, inVain))
                    .ifPresent(own -> add(change, own));
        }
        List<Disturbance> back = List.of(Disturbance.WAY_BACK);
        RehearsalRounds.wayBack(rehearsal)
                .ifPresentOrElse(
                        action -> {
                            place.begins(back);
                            play(
                                            round(back, action),
                                            ending -> log.addInVain(
                                                    jobs,
                                                    Disturbance.WAY_BACK,
                                                    rehearsal
                                                            .failureOfWayBack()
                                                            .map(words -> new Ending(
                                                                    Verdict.FAILED, words, FindingType.NO_WAY_BACK))
                                                            .orElse(ending)))
                                    .ifPresent(own -> add(back, own));
                        },
                        () -> log.skip(
                                jobs,
                                new TrialPlan.Skip(
                                        Disturbance.WAY_BACK, false, "no agent got the change", Optional.empty())));
    }

    private Optional<Round> prepareRollback(Optional<Played> release, Consumer<Ending> inVain) {
        List<Disturbance> rollback = List.of(Disturbance.ROLLBACK);
        if (release.isEmpty()) {
            inVain.accept(new Ending(Verdict.INCONCLUSIVE, "The release before it has shown nothing."));
            return Optional.empty();
        }
        if (!Recovery.areServing(release.get().record())) {
            return Optional.of(round(rollback, new VersionSwitch(false, Kind.OUTAGE)));
        }
        // Whatever the release has done wrong, the way back begins where it has ended.
        areBack = true;
        return prepare(rollback, inVain);
    }

    /** Plays the release or the rollback. Only one that is wanted, or has violated safety, gets a result. */
    private Optional<Played> switchVersions(
            Disturbance one, List<Disturbance> wanted, Function<Consumer<Ending>, Optional<Round>> prepare) {
        boolean isWanted = wanted.contains(one);
        Consumer<Ending> inVain = isWanted ? ending -> log.addInVain(jobs, one, ending) : ending -> {};
        if (isWanted) {
            place.begins(List.of(one));
        }
        Optional<Played> played = prepare.apply(inVain).flatMap(round -> play(round, inVain));
        played.filter(own -> isWanted || own.violatesSafety()).ifPresent(own -> add(List.of(one), own));
        return played;
    }

    private void run(List<Disturbance> round) {
        if (round.size() == 1) {
            runAlone(round.get(0), MOST_REPEATS);
        } else {
            runTogether(round);
        }
    }

    /** A round that shows nothing is repeated if Nonet's own connection to the cluster was interrupted in it. */
    private void runAlone(Disturbance disturbance, int repeats) {
        Duration stalled = machines.totalTimeStalled();
        List<Ending> inVain = new ArrayList<>();
        Optional<Played> played = prepare(List.of(disturbance), inVain::add)
                .filter(round -> !skipsForLackOfDependencies(disturbance))
                .flatMap(round -> playAndUndo(disturbance, round, inVain::add));
        Optional<String> spoilt = inVain.stream()
                .map(Ending::reason)
                .findFirst()
                .or(() -> played.map(Played::verdicts).flatMap(ResultLog::reasonToRepeat));
        if (spoilt.isPresent() && repeats > 0 && machines.totalTimeStalled().compareTo(stalled) > 0) {
            log.keepAttempt(disturbance, spoilt.get());
            String why = "since this host's connection to the cluster was interrupted";
            story.step("repeat " + disturbance.label() + ", " + why, () -> {});
            place.passesOver(disturbance, "will be repeated, " + why);
            place.begins(List.of(disturbance));
            runAlone(disturbance, repeats - 1);
            return;
        }
        inVain.forEach(ending -> log.addInVain(jobs, disturbance, ending));
        played.ifPresent(own -> add(List.of(disturbance), own));
    }

    private boolean skipsForLackOfDependencies(Disturbance disturbance) {
        if (!DisturbanceActions.of(disturbance).needsDependencies()
                || !setup.chosenDependencies().isEmpty()) {
            return false;
        }
        boolean isNamed = request.selection().named().contains(disturbance);
        String because = "no service of these jobs was called or looked up by another";
        log.skip(jobs, new TrialPlan.Skip(disturbance, isNamed, because, Optional.empty()));
        return true;
    }

    private Optional<Played> playAndUndo(Disturbance disturbance, Round round, Consumer<Ending> inVain) {
        Optional<Played> played = play(round, inVain);
        boolean changedValues = round.hasChangedValues();
        areBack &= CleanUp.run(
                        cluster.timeline(),
                        "restore the values that " + disturbance.label() + " has changed",
                        round::undo)
                && !changedValues;
        return played;
    }

    /** Only a round of its own shows which disturbance a job has noticed. But a safety violation may not come again, so it counts for all. */
    private void runTogether(List<Disturbance> disturbances) {
        List<String> reasons = new ArrayList<>();
        Consumer<Ending> inVain = ending -> reasons.add("the shared round shows nothing: " + ending.reason());
        Optional<Round> round =
                prepare(disturbances, ending -> disturbances.forEach(one -> log.addInVain(jobs, one, ending)));
        if (round.isEmpty()) {
            return;
        }
        Optional<Played> played = play(round.get(), inVain);
        played.flatMap(shared -> Recovery.whatTouched(shared.record()))
                .ifPresent(words -> reasons.add("in the shared round " + words));
        if (reasons.isEmpty() || played.filter(Played::violatesSafety).isPresent()) {
            played.ifPresent(shared -> add(disturbances, shared));
            return;
        }
        String why = cluster.timeline().redaction().apply(reasons.get(0));
        story.step("repeat them apart, since " + why, () -> {});
        disturbances.forEach(one -> place.passesOver(
                one, "will be repeated, since " + why.lines().findFirst().orElse("")));
        repeatApart(disturbances);
        played.stream()
                .flatMap(shared -> shared.verdicts().stream())
                .filter(shared -> shared.verdict() == Verdict.FAILED
                        && disturbances.stream().allMatch(log::isSurvived))
                .forEach(shared -> Notes.notCovered(
                        cluster.timeline(),
                        "Job "
                                + shared.details().orElseThrow().job() + " survived each of "
                                + shared.disturbance().replace(",", ", ") + ", but not all at once: "
                                + shared.reason()));
    }

    /** Once one has explained the shared round, the others share theirs again. */
    private void repeatApart(List<Disturbance> disturbances) {
        List<Disturbance> first = disturbances.subList(0, 1);
        List<Disturbance> others = disturbances.subList(1, disturbances.size());
        place.begins(first);
        run(first);
        if (others.size() > 1 && log.isSurvived(first.get(0))) {
            repeatApart(others);
        } else {
            place.begins(others);
            run(others);
        }
    }

    private Round round(List<Disturbance> disturbances, DisturbanceAction action) {
        // The same victims, whichever cluster takes the disturbance.
        long seed =
                new SplittableRandom(request.seed() + Round.label(disturbances).hashCode()).nextLong();
        return new Round(setup, disturbances, action, new Random(seed));
    }

    private void add(List<Disturbance> round, Played played) {
        log.add(round, played.record(), played.verdicts());
    }

    /** Makes sure that the jobs work. Empty if they do not, which {@code inVain} is told. */
    private Optional<Round> prepare(List<Disturbance> disturbances, Consumer<Ending> inVain) {
        return prepare(disturbances, DisturbanceActions.of(disturbances).on(setup), inVain);
    }

    private Optional<Round> prepare(List<Disturbance> disturbances, DisturbanceAction action, Consumer<Ending> inVain) {
        String label = Round.label(disturbances);
        Round round = round(disturbances, action);
        try {
            story.step("prepare the jobs for " + label, () -> {
                // A check_restart takes an attempt, and what an earlier round has left of those must not decide.
                if (!areBack
                        || (DisturbanceActions.of(disturbances).impact().has(DisturbanceEffect.FREEZES_TASK)
                                && jobs.haveUsedUpAttempts())) {
                    restart();
                }
                if (DisturbanceActions.of(disturbances).needsDependencies()
                        && setup.dependencies().isEmpty()) {
                    setup.dependencies().addAll(Dependency.watch(cluster, machines, systems, jobs, round::prepare));
                } else {
                    round.prepare();
                }
            });
            areBack = true;
            return Optional.of(round);
        } catch (InconclusiveException | JobFileException e) {
            if (!hasDisturbed) {
                throw e;
            }
            areBack = false;
            // The jobs had room before, so their files are not wrong.
            inVain.accept(errors.notTheJobsFault(new InconclusiveException(FailureWords.reason(e))));
            return Optional.empty();
        }
    }

    private record Played(RoundRecord record, List<JobTried> verdicts) {
        boolean violatesSafety() {
            return verdicts.stream().anyMatch(FindingType::hasSafetyViolation);
        }
    }

    /**
     * Runs a round, keeps its record, and judges that. Empty if the cluster or Nonet failed. Then {@code inVain} is told, unless the round had
     * seen a safety violation, which is recorded as its result.
     */
    private Optional<Played> play(Round round, Consumer<Ending> inVain) {
        hasDisturbed = true;
        Function<TrialJob, List<Finding>> violations =
                job -> WithoutRound.lostWrites(job.groups, setup.clients().readings(), setup.limits());
        try {
            RoundRecord played = round.run();
            Waits.requireNotInterrupted();
            errors.requireCompleteAnswers();
            List<JobTried> verdicts = RoundJudge.verdicts(played);
            violations = job -> verdicts.get(jobs.all.indexOf(job)).findings().stream()
                    .filter(FindingType::violatesSafety)
                    .toList();
            Optional<RoundRecord> withStops = round.withStops(played);
            RoundRecord record = withStops.orElse(played);
            errors.requireCompleteAnswers();
            cluster.timeline().record(RoundJson.write(record, cluster.timeline().redaction()));
            areBack = Recovery.areBack(record) && withStops.isEmpty();
            return Optional.of(
                    new Played(record, withStops.map(RoundJudge::verdicts).orElse(verdicts)));
        } catch (RuntimeException | AssertionError e) {
            areBack = false;
            Ending ending = errors.notTheJobsFault(e);
            if (jobs.all.stream().map(violations).allMatch(List::isEmpty)) {
                inVain.accept(ending);
            } else {
                log.addBrokenOff(jobs, round.disturbances, ending, violations);
            }
            return Optional.empty();
        } finally {
            areBack &= CleanUp.run(cluster.timeline(), "help the cluster to get ready", round::repair);
        }
    }

    private void restart() {
        story.await(
                "wait until the cluster is ready",
                Polling.READY_AGAIN,
                () -> readiness.check().recover(Polling.READY_AGAIN));
        if (jobs.areBatchJobs()) {
            return;
        }
        jobs.remove();
        jobs.start(setup.clients().probes(), new TrialJobs.StartObserver() {})
                .map(failed -> JobStart.reason(failed.job(), failed.reason()))
                .ifPresent(problem -> {
                    throw new InconclusiveException(
                            "The jobs were started again after the last disturbance. " + problem);
                });

        setup.disks().read();
        setup.clients().forgetWrites();
    }
}
