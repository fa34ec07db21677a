package io.nonet.trial.internal.run;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Diagnosed;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.RoundRecorded;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs a trial, which starts the user's jobs and disturbs them, on one cluster or several, and combines their results. */
public final class TrialRun {
    /** The time for the threads of an interrupted trial to heal their faults. */
    private static final long STOP_SECONDS = 20;

    private final TrialRequest request;
    private final Function<RunningCluster, ParsedJobs> parser;
    private final DisturbanceQueue queue;

    private TrialRun(TrialRequest request, Function<RunningCluster, ParsedJobs> parser, List<Disturbance> together) {
        this.parser = parser;
        this.request = request;
        this.queue = new DisturbanceQueue(request.selection().all(), together);
        request.idleOptions()
                .forEach(option -> queue.notDone(
                        FindingType.INCONCLUSIVE, option + " was not used, since nothing disturbed the jobs."));
    }

    /**
     * What became of one cluster.
     *
     * @param ending why it ended early; empty if it did not
     * @param hadTrouble whether that may be the host's fault
     * @param endsTheTrial whether the other clusters could only show the same
     */
    private record Part(
            Timeline timeline,
            List<JobTried> results,
            Optional<Ending> ending,
            boolean hadTrouble,
            Substitutes substitutes,
            boolean endsTheTrial) {
        /** Itself on its own cluster, and an empty part on another, which it has made needless. */
        Part on(TrialCluster cluster) {
            return cluster.timeline().equals(timeline)
                    ? this
                    : new Part(cluster.timeline(), List.of(), Optional.empty(), false, substitutes, false);
        }
    }

    /**
     * See {@code Trial.run(List)}.
     *
     * @param parser gives the jobs on a cluster
     */
    public static TrialResult run(
            TrialRequest request, Function<RunningCluster, ParsedJobs> parser, List<Cluster> clusters) {
        TrialRun run = new TrialRun(choosing(request, parser, clusters.get(0)), parser, List.of());
        List<Part> parts = run.runAll(clusters.stream().map(TrialCluster::of).toList(), false);
        return run.result(parts, parts);
    }

    /**
     * Runs the trial on clusters that begin as soon as each is ready. What they may have spoilt for each other is then repeated.
     *
     * @param together the disturbances that share a round
     * @param alone removes them all, and gives one more for these disturbances
     * @param needsEachResult whether that is worth its time even if a grave problem is known and explained
     */
    public static TrialResult run(
            TrialRequest request,
            ParsedJobs jobs,
            List<Disturbance> together,
            List<? extends TrialCluster> clusters,
            Function<List<Disturbance>, TrialCluster> alone,
            boolean needsEachResult) {
        TrialRun run = new TrialRun(request, any -> jobs, together);
        List<Part> parts = run.runAll(clusters, clusters.size() > 1);
        List<Disturbance> rest = run.queue.reopen();
        boolean failsEverywhere = parts.stream().allMatch(part -> part.ending().isPresent() && !part.hadTrouble());
        if (clusters.size() == 1
                || rest.isEmpty()
                || failsEverywhere
                || parts.stream().anyMatch(Part::endsTheTrial)) {
            return run.result(parts, parts);
        }
        if (!needsEachResult
                && parts.stream().flatMap(part -> part.results().stream()).anyMatch(TrialRun::isGraveAndExplained)) {
            rest.forEach(run.queue::finish);
            run.queue.notDone(
                    FindingType.INCONCLUSIVE,
                    "Inconclusive, and not repeated after this failure: "
                            + Round.label(rest).replace(",", ", ") + ".");
            return run.result(parts, parts);
        }
        parts.forEach(part -> part.ending()
                .filter(early -> early.verdict() != Verdict.FAILED)
                .ifPresent(early -> Notes.incident(
                        part.timeline(),
                        "One cluster ended early, so another took its disturbances. " + early.reason())));
        Part last = run.runOne(alone.apply(rest), false);
        // A job that starts only now and then must not pass.
        Stream<Part> unexplained = parts.stream()
                .filter(part -> part.ending()
                        .filter(early -> early.verdict() == Verdict.FAILED)
                        .isPresent());
        return run.result(
                Stream.concat(parts.stream(), Stream.of(last)).toList(),
                Stream.concat(Stream.of(last), unexplained).toList());
    }

    private static boolean isGraveAndExplained(JobTried result) {
        return !result.advice().isEmpty()
                && !FindingType.HANGS.isIn(result)
                && result.findings().stream()
                        .map(FindingType::gravityOf)
                        .anyMatch(Set.of(FindingType.Gravity.LOSS, FindingType.Gravity.LASTING)::contains);
    }

    /** What keeps the jobs from being read here does so again in the trial, which tells it. */
    private static TrialRequest choosing(
            TrialRequest request, Function<RunningCluster, ParsedJobs> parser, Cluster cluster) {
        if (!request.selection().followsFiles()) {
            return request;
        }
        try {
            cluster.timeline().keepSecret(request.secrets().get());
            return ParsedJobs.forJobs(request, parser.apply(RunningCluster.of(cluster)), cluster.topology());
        } catch (JobFileException | ClientException | MachineException e) {
            return request;
        }
    }

    private Part runOne(TrialCluster place, boolean mayPutOff) {
        Timeline timeline = place.timeline();
        Part part;
        try {
            ClusterTrial trial = new ClusterTrial(
                    request,
                    queue,
                    place,
                    mayPutOff,
                    result -> timeline.record(result).observation());
            Optional<Ending> ending = trial.run(parser);
            boolean endsTheTrial = ending.isPresent()
                    && (queue.starts.endsTheTrial(place) || ending.get().type() == FindingType.WORK_TOO_SHORT);
            part = new Part(timeline, trial.results(), ending, trial.hadTrouble(), trial.substitutes(), endsTheTrial);
        } catch (NotReadyException e) {
            if (!mayPutOff) {
                throw e;
            }
            part = new Part(
                    timeline,
                    List.of(),
                    Optional.of(new Ending(Verdict.INCONCLUSIVE, FailureWords.reason(e))),
                    true,
                    Substitutes.NONE,
                    false);
        }
        // Watches and clean-ups pass over what an interrupt has cut short.
        Waits.requireNotInterrupted();
        place.ends(
                part.results().isEmpty() && part.ending().isEmpty()
                        ? new Ending(Verdict.VACUOUS, "No disturbance got its result on this cluster.")
                        : Results.overall(part.results(), part.ending().stream().toList(), true));
        return part;
    }

    /**
     * Puts all results on the first timeline, too.
     *
     * @param deciding the parts whose early endings count
     */
    private TrialResult result(List<Part> parts, List<Part> deciding) {
        Waits.requireNotInterrupted();
        Timeline first = parts.get(0).timeline();
        Function<Part, Stream<JobTried>> results =
                part -> part.results().stream().map(one -> ResultLog.notCovering(queue, one));
        List<Finding> notes = parts.stream()
                .flatMap(part -> Notes.since(part.timeline(), 0).stream())
                .distinct()
                .toList();
        TrialResult result = Results.of(
                parts.stream().flatMap(results).toList(),
                deciding.stream().flatMap(part -> part.ending().stream()).toList(),
                queue.notDone().stream()
                        .map(one -> new Finding(
                                one.id(), one.kind(), first.redaction().apply(one.text()), one.duration()))
                        .toList(),
                notes,
                parts.getLast().substitutes());
        parts.stream().skip(1).flatMap(results).forEach(first::record);
        first.record(new Diagnosed(result.diagnosis()));
        queue.differences.bearingOn(result.verdict()).forEach(difference -> difference.noteOn(first));
        List<Finding> known = Notes.since(first, 0);
        notes.stream()
                .filter(note -> !known.contains(note))
                .forEach(note -> Notes.add(first, NoteType.of(note.id()), note.text()));
        if (!request.onlyStarts() && (result.survived() || result.verdict() == Verdict.FAILED)) {
            first.record(new Check(
                            "the job survived every disturbance that took effect",
                            result.survived(),
                            Optional.empty(),
                            Optional.of(result.reason()).filter(any -> !result.survived()),
                            Optional.empty())
                    .withId("job-survived"));
        }
        return result;
    }

    private List<Part> runAll(List<? extends TrialCluster> clusters, boolean mayPutOff) {
        if (clusters.size() == 1) {
            // A running cluster knows the thread that uses it, to interrupt it.
            return List.of(runOne(clusters.get(0), mayPutOff));
        }
        ExecutorService threads = Executors.newFixedThreadPool(clusters.size());
        try {
            CompletionService<Part> done = new ExecutorCompletionService<>(threads);
            List<Future<Part>> running = clusters.stream()
                    .map(place -> done.submit(() -> runOne(place, mayPutOff)))
                    .toList();
            // The first exception ends all.
            for (int i = 0; i < clusters.size(); i++) {
                Part part = done.take().get();
                if (part.endsTheTrial() && clusters.stream().noneMatch(TrialRun::hasRounds)) {
                    stop(threads);
                    return clusters.stream().map(part::on).toList();
                }
            }
            List<Part> parts = new ArrayList<>();
            for (Future<Part> part : running) {
                parts.add(part.get());
            }
            return List.copyOf(parts);
        } catch (ExecutionException e) {
            stop(threads);
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            stop(threads);
            Thread.currentThread().interrupt();
            throw new InconclusiveException("interrupted");
        } finally {
            threads.shutdown();
        }
    }

    private static boolean hasRounds(TrialCluster cluster) {
        return !cluster.timeline().snapshot().values(RoundRecorded.class).isEmpty();
    }

    private static void stop(ExecutorService threads) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
