package io.nonet.cli.trial;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.test.JobCluster;
import io.nonet.cli.test.RunProgress;
import io.nonet.cli.test.TestInterrupt;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.ShutdownHook;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.junit.ClusterRun;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.TrialOptions;
import io.nonet.trial.internal.run.TrialRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a trial on clusters that it launches or resets, and records a run for each. For one use. */
final class TrialRunner {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Pattern JOB_ID = Pattern.compile("(?m)^\\s*(?:job|\"ID\"\\s*:)\\s*\"([^\"]+)\"");

    private final CliContext context;
    final TrialOptions trial;
    private final TrialLayout layout;
    private final Optional<KeptClusters> kept;
    private final String command;
    private final List<String> jobs;
    private final TrialProgress progress;
    private final RunProgress steps;
    private final List<RecordedCluster> clusters = new ArrayList<>();

    /**
     * How a trial ended.
     *
     * @param folders of its runs; the first has the results of all clusters
     */
    record Ended(TrialResult result, int exitCode, List<Path> folders) {}

    /**
     * Prepares a trial.
     *
     * @param kept the clusters that it shares with other trials; empty if it removes those that it launches
     * @param command the command line that repeats it
     * @param isVerbose whether it prints each step
     */
    TrialRunner(
            CliContext context,
            TrialOptions trial,
            TrialLayout layout,
            Optional<KeptClusters> kept,
            String command,
            boolean isVerbose) {
        this.kept = kept;
        this.context = context;
        this.trial = trial;
        this.layout = layout;
        this.command = command;
        this.jobs = trial.read
                .map(read -> read.stream().map(job -> job.spec().id()))
                .orElseGet(() -> trial.files.stream().map(TrialRunner::likelyId))
                .map(id -> JobCluster.withoutSecrets(trial.files, id))
                .toList();
        this.progress = new TrialProgress(context.terminal(), context.clock(), trial.selection.all(), !isVerbose);
        this.steps = new RunProgress(context.terminal());
        if (!isVerbose) {
            steps.silence();
        }
    }

    /** A running cluster parses the file only once the run has its name. */
    private static String likelyId(JobFile file) {
        return JOB_ID.matcher(file.hcl())
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseGet(() -> file.name().replaceAll(".*/|\\..*", ""));
    }

    /**
     * Returns once all launched clusters are removed.
     *
     * @param tell gets the result before that, and before any logs are saved
     */
    Ended run(Consumer<Ended> tell) {
        int count = layout.shares().size();
        if (layout.running().isEmpty()) {
            TaskImages.unpackAhead(Stream.of(trial.oldRead, trial.read)
                    .flatMap(read -> read.orElse(List.of()).stream())
                    .map(AdaptedJob::model)
                    .filter(job -> trial.onlyStarts() || !job.isBatch())
                    .toList());
        }
        context.terminal()
                .say("Trying " + title() + " on "
                        + layout.running().map("cluster "::concat).orElse(HumanText.count(count, "cluster")) + " (seed "
                        + trial.seed + ")");
        return TestInterrupt.guard(context, layout.running(), this::silence, () -> {
            Ending ofAll = new Ending(Verdict.INCONCLUSIVE, "the run ended without a verdict");
            try {
                Ended ended = runWithProgress();
                ofAll = new Ending(ended.result().verdict(), ended.result().reason());
                if (!ShutdownHook.isProcessEnding()) {
                    tell.accept(ended);
                    if (kept.isEmpty()) {
                        context.terminal()
                                .say("\n" + (ended.result().survived() ? "" : "saving the logs, and ")
                                        + layout.running()
                                                .map(name -> "resetting cluster " + name)
                                                .orElse(count == 1 ? "removing the cluster" : "removing the clusters")
                                        + " ...");
                    }
                }
                return ended;
            } finally {
                close(ofAll);
            }
        });
    }

    private void silence() {
        progress.end();
        steps.silence();
    }

    private String title() {
        return (jobs.size() == 1 ? "job " : "jobs ") + Phrases.some(jobs);
    }

    /** The first run has the verdict of all. It holds even if a cluster fails afterwards. */
    private void close(Ending ofAll) {
        Parallel.forEach(clusters, cluster -> {
            try {
                cluster.close(cluster.verdict()
                        .filter(any -> !cluster.equals(clusters.get(0)))
                        .orElse(ofAll));
            } catch (RuntimeException e) {
                if (!ShutdownHook.isProcessEnding()) {
                    context.terminal().say("nonet: the cluster was not cleaned up: " + Story.reason(e));
                }
            }
        });
    }

    private RecordedCluster begin(List<Disturbance> share, LaunchOrder.Turn turn) {
        int number = clusters.size() + 1;
        String name = "try-" + jobs.get(0) + (jobs.size() == 1 ? "" : "-and-" + (jobs.size() - 1) + "-more");
        String ownName = name + (number == 1 ? "" : "-cluster-" + number);
        String title = "try " + title() + (number == 1 ? "" : ", cluster " + number);
        Topology shape = layout.shape().apply(share);
        ClusterRun run = kept.map(some -> some.take(shape).begin(ownName, title, trial.seed, command))
                .orElseGet(() -> ClusterRun.begin(
                        context.workingDirectory(), shape, layout.running(), ownName, title, trial.seed, command));
        run.timeline().addListener(layout.shares().size() == 1 ? steps : steps.labelled("[" + number + "] "));
        RecordedCluster cluster = new RecordedCluster(run, layout.running().isEmpty(), share, turn, progress);
        clusters.add(cluster);
        clusters.get(0).folder().makeLatest();
        return cluster;
    }

    private RecordedCluster alone(List<Disturbance> rest) {
        Parallel.forEach(clusters, RecordedCluster::remove);
        kept.ifPresent(KeptClusters::removeAll);
        return begin(rest, LaunchOrder.Turn.AT_ONCE);
    }

    private Ended runWithProgress() {
        kept.ifPresent(some ->
                some.keepFor(layout.shares().stream().map(layout.shape()).toList()));
        Map<List<Disturbance>, LaunchOrder.Turn> turns = layout.launches().turns();
        layout.shares().forEach(share -> begin(share, turns.getOrDefault(share, LaunchOrder.Turn.AT_ONCE)));
        TrialResult result;
        int code;
        RepeatedWork ticks = RepeatedWork.start(TICK, List.of(progress::tick));
        try (ticks) {
            result = TrialRun.run(trial, List.copyOf(clusters), this::alone);
            code = ExitCode.of(result.verdict());
        } catch (RuntimeException e) {
            if (ExitCode.of(e) == ExitCode.INTERNAL) {
                throw e;
            }
            // Only the trial itself can blame the job.
            code = ExitCode.of(e) == ExitCode.FAILED ? ExitCode.INCONCLUSIVE : ExitCode.of(e);
            result = soFar(code == ExitCode.UNUSABLE ? Verdict.UNSUPPORTED : Verdict.INCONCLUSIVE, Story.reason(e));
        } finally {
            silence();
        }
        return new Ended(
                result,
                code,
                clusters.stream().map(cluster -> cluster.folder().path()).toList());
    }

    private TrialResult soFar(Verdict verdict, String reason) {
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
        return new Ending(verdict, hidden).result(tried, List.copyOf(warnings));
    }
}
