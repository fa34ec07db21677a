package io.nonet.pipeline.internal.launch;

import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cli.internal.host.ErrorKind;
import io.nonet.cli.internal.host.Host;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.junit.ClusterRun;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation.Diagnosed;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.findings.Pages;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.host.TrialDisplay;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import io.nonet.trial.internal.run.TrialRequest;
import io.nonet.trial.internal.run.TrialRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a trial on clusters that it launches or resets, and records a run for each. For one use. */
public final class TrialRunner {
    private static final Duration TICK = Duration.ofMillis(250);

    private final Host host;
    private final Frontend frontend;
    private final CommandReport report;
    private final FittedJob fitted;
    private final TrialRequest request;
    private final Optional<String> running;
    private final Optional<KeptClusters> kept;
    private final TrialLayout layout;
    private final String command;
    private final List<String> jobs;
    private final TrialDisplay progress;
    private final List<RecordedCluster> clusters = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isTold = new AtomicBoolean();
    private final Semaphore ended = new Semaphore(0);
    private final EarlyNews news;
    private boolean needsEachResult = true;
    private boolean tellsNews = true;

    /** Prepares a trial that removes the clusters which it launches. */
    public TrialRunner(Host host, Frontend frontend, CommandReport report, FittedJob fitted) {
        this(host, frontend, report, fitted, fitted.cluster().topology(), Optional.empty());
    }

    /**
     * @param topology the job's own, or one on which it runs in the same way
     * @param kept the clusters that it shares with other trials
     */
    TrialRunner(
            Host host,
            Frontend frontend,
            CommandReport report,
            FittedJob fitted,
            Topology topology,
            Optional<KeptClusters> kept) {
        ClusterChoice choice = fitted.job().cluster();
        this.host = host;
        this.frontend = frontend;
        this.report = report;
        this.fitted = fitted;
        this.request = fitted.request();
        this.running = choice.running();
        this.kept = running.isPresent() ? Optional.empty() : kept;
        Topology launched = running.isPresent() ? topology : choice.fitting().toLaunch(topology);
        this.layout = TrialLayout.of(host, fitted, launched);
        this.command = fitted.command().apply(launched);
        this.jobs = fitted.parsed().jobs().stream()
                .map(job -> request.withoutSecrets(job.spec().id()))
                .toList();
        this.progress = frontend.show(request.selection().all(), layout.shares().size());
        this.news = new EarlyNews(
                () -> request.suspicions().ofTrial(fitted.parsed().running(request.onlyStarts()), launched),
                fitted.job().entry().accepted(),
                host::shown,
                this::tellNews);
    }

    private void tellNews(String text) {
        if (tellsNews) {
            progress.tell(request.withoutSecrets(text));
        }
    }

    /** Returns a runner for a changed copy of a file, whose lines and problems are not those of the user's. */
    public TrialRunner withoutNews() {
        tellsNews = false;
        return this;
    }

    /** Returns a runner for a result that is neither compared with another, nor with accepted findings. */
    public TrialRunner withoutNeedlessRepeats() {
        needsEachResult = false;
        return this;
    }

    /**
     * Returns once all launched clusters are removed, and the report is written.
     *
     * @param tell gets the result before that, and before any logs are saved
     */
    public TrialOutcome run(Consumer<TrialOutcome> tell) {
        prepareImages();
        host.say((request.change().isPresent() ? "Rehearsing the change with " : "Trying ") + title() + " on "
                + running.map("cluster "::concat)
                        .orElse(MessageText.count(layout.shares().size(), "cluster"))
                + " (seed " + request.seed() + ")");
        request.selection()
                .calledFor()
                .forEach((one, reason) ->
                        host.say(request.withoutSecrets("  with " + one.label() + ", since " + reason)));
        news.suspect();
        TrialOutcome outcome =
                frontend.guard(fitted.job().cluster().usersOwn(), () -> tellSoFar(tell), () -> runAndClose(tell));
        return outcome.withPage(Pages.ofRun(host, clusters.get(0).folder()));
    }

    private void tellSoFar(Consumer<TrialOutcome> tell) {
        progress.end();
        List<String> waits = clusters.stream()
                .flatMap(cluster -> cluster.waitsFor().stream())
                .map("\nIt was still waiting: "::concat)
                .distinct()
                .toList();
        TrialOutcome found = soFar(
                ErrorKind.INCONCLUSIVE,
                "The trial was interrupted. This is what it had found until then." + String.join("", waits));
        TrialResult result = found.result();
        boolean knowsNothing = Stream.of(
                        result.disturbances(), result.diagnosis().problems(), result.warnings(), waits)
                .allMatch(List::isEmpty);
        if (!knowsNothing && !isTold.getAndSet(true)) {
            tell.accept(found);
        }
    }

    private void prepareImages() {
        if (request.through().filter(one -> one != Balancer.FABIO).isPresent()) {
            host.engine().get().prepare(ImageRecipe.traefik(), host::say);
        }
        if (running.isEmpty()) {
            TaskImages.unpackAhead(
                    host.folder(),
                    ParsedJobs.running(fitted.parsed().ofAllVersions(), request.onlyStarts()).stream()
                            .map(AdaptedJob::model)
                            .toList(),
                    ended);
        }
    }

    private TrialOutcome runAndClose(Consumer<TrialOutcome> tell) {
        Ending ofAll = new Ending(Verdict.INCONCLUSIVE, "the run ended without a verdict");
        try {
            TrialOutcome outcome = runWithProgress();
            ofAll = new Ending(outcome.result().verdict(), outcome.result().reason());
            if (!ShutdownHook.isProcessEnding() && !isTold.getAndSet(true)) {
                tell.accept(outcome);
                if (kept.isEmpty()) {
                    host.say("\n" + (outcome.result().survived() ? "" : "saving the logs, and ")
                            + fitted.job()
                                    .cluster()
                                    .usersOwn()
                                    .map(name -> "resetting cluster " + name)
                                    .orElse(
                                            layout.shares().size() == 1
                                                    ? "removing the cluster"
                                                    : "removing the clusters")
                            + " ...");
                }
            }
            return outcome;
        } finally {
            ended.release();
            close(ofAll);
        }
    }

    private String title() {
        return (jobs.size() == 1 ? "job " : "jobs ") + Phrases.some(jobs);
    }

    /** The first run has the verdict of all. It holds even if a cluster fails afterwards. */
    private void close(Ending ofAll) {
        Parallel.forEach(clusters, cluster -> {
            try {
                cluster.close(
                        cluster.equals(clusters.get(0))
                                ? ofAll
                                : cluster.verdict().orElse(ofAll));
            } catch (RuntimeException e) {
                if (!ShutdownHook.isProcessEnding()) {
                    host.say("nonet: the cluster was not cleaned up: " + FailureWords.reason(e));
                }
            }
        });
    }

    private RecordedCluster begin(List<Disturbance> share, LaunchOrder.Turn turn) {
        int number = clusters.size() + 1;
        String verb = request.change().isPresent() ? "rehearse" : "try";
        String name = verb + "-" + jobs.get(0) + (jobs.size() == 1 ? "" : "-and-" + (jobs.size() - 1) + "-more")
                + (number == 1 ? "" : "-cluster-" + number);
        String title = verb + " " + title() + (number == 1 ? "" : ", cluster " + number);
        Topology shape = layout.shape().apply(share);
        ClusterRun run = kept.isPresent()
                ? kept.get().take(shape).begin(name, title, request.seed(), command)
                : ClusterRun.begin(host.folder(), shape, running, name, title, request.seed(), command);
        RecordedCluster cluster = new RecordedCluster(run, running.isEmpty(), share, turn, progress, news);
        clusters.add(cluster);
        run.beforeInterrupt(
                () -> keep(soFar(ErrorKind.INCONCLUSIVE, "interrupted").diagnosis()));
        report.add(run.folder().path());
        clusters.get(0).folder().makeLatest();
        return cluster;
    }

    private RecordedCluster alone(List<Disturbance> rest) {
        Parallel.forEach(clusters, RecordedCluster::remove);
        kept.ifPresent(KeptClusters::removeAll);
        return begin(rest, LaunchOrder.Turn.AT_ONCE);
    }

    private TrialOutcome runWithProgress() {
        kept.ifPresent(some ->
                some.keepFor(layout.shares().stream().map(layout.shape()).toList()));
        Map<List<Disturbance>, LaunchOrder.Turn> turns = layout.launches().turns();
        layout.shares().forEach(share -> begin(share, turns.getOrDefault(share, LaunchOrder.Turn.AT_ONCE)));
        RepeatedWork ticks = RepeatedWork.start(TICK, List.of(progress::tick));
        try (ticks) {
            return outcome(
                    TrialRun.run(
                            request,
                            fitted.parsed(),
                            layout.together(),
                            List.copyOf(clusters),
                            this::alone,
                            needsEachResult),
                    End.JUDGED);
        } catch (RuntimeException e) {
            if (ErrorKind.of(e) == ErrorKind.BUG) {
                throw e;
            }
            TrialOutcome found = soFar(ErrorKind.of(e), FailureWords.reason(e));
            keep(found.diagnosis());
            return found;
        } finally {
            progress.end();
        }
    }

    private TrialOutcome soFar(ErrorKind kind, String reason) {
        String hidden = reason;
        List<JobTried> tried = new ArrayList<>();
        Set<String> warnings = new LinkedHashSet<>();
        for (RecordedCluster cluster : clusters) {
            Timeline timeline = cluster.timeline();
            hidden = timeline.redaction().apply(hidden);
            tried.addAll(timeline.snapshot().values(JobTried.class));
            timeline.snapshot().values(Step.class).stream()
                    .filter(Step::isWarning)
                    .map(Step::description)
                    .forEach(warnings::add);
        }
        Ending ending = ending(kind, hidden);
        List<Problem> ofStart = clusters.stream()
                .flatMap(cluster -> cluster.startProblems().stream())
                .toList();
        return outcome(
                new Ending(ending.verdict(), hidden, ending.type(), ofStart).result(tried, List.copyOf(warnings)),
                end(kind));
    }

    /** Records the problems of a trial that has not got to its end. Safe to repeat. */
    private synchronized void keep(Diagnosis diagnosis) {
        Timeline first = clusters.get(0).timeline();
        if (!diagnosis.equals(Diagnosis.NONE)
                && first.snapshot().values(Diagnosed.class).isEmpty()) {
            try {
                first.record(new Diagnosed(diagnosis));
            } catch (RunFileException e) {
                host.say("nonet: the report lacks the problems: " + FailureWords.reason(e));
            }
        }
    }

    /** The outcome of a trial that has ended with an exception, and has no results. */
    public static TrialOutcome failed(TrialRequest request, RuntimeException failure) {
        if (failure instanceof JobFileException refusal) {
            return TrialOutcome.refused(request, JobRefusal.obstacle(refusal).changing(request::withoutSecrets));
        }
        ErrorKind kind = ErrorKind.of(failure);
        String reason = request.withoutSecrets(
                kind == ErrorKind.BUG ? "Internal error: " + failure : FailureWords.reason(failure));
        return kind == ErrorKind.WRONG_INPUT
                ? TrialOutcome.refused(request, Obstacle.of(reason))
                : TrialOutcome.without(request, end(kind), ending(kind, reason));
    }

    /** Only the trial itself can blame the job. */
    private static Ending ending(ErrorKind kind, String reason) {
        return switch (kind) {
            case WRONG_INPUT -> new Ending(Verdict.INCONCLUSIVE, reason, FindingType.NOT_STARTED);
            case UNSUPPORTED -> new Ending(Verdict.UNSUPPORTED, reason);
            case FAILED, INCONCLUSIVE, BUG -> new Ending(Verdict.INCONCLUSIVE, reason);
        };
    }

    private static End end(ErrorKind kind) {
        return kind == ErrorKind.WRONG_INPUT ? End.REFUSED : kind == ErrorKind.BUG ? End.CRASHED : End.JUDGED;
    }

    private TrialOutcome outcome(TrialResult result, End end) {
        return new TrialOutcome(
                result,
                end,
                request.onlyStarts(),
                fitted.parsed().jobs(),
                fitted.cluster().assumed(),
                Optional.empty(),
                Optional.of(JobCluster.versions(fitted.cluster().topology()).nomad()),
                clusters.stream()
                        .flatMap(cluster -> cluster.timeline().snapshot().values(StockDifference.class).stream())
                        .toList());
    }
}
