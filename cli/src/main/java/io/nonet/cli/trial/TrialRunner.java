package io.nonet.cli.trial;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.test.RunProgress;
import io.nonet.cli.test.TestInterrupt;
import io.nonet.cluster.Parallel;
import io.nonet.junit.ClusterRun;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.TrialOptions;
import io.nonet.trial.internal.run.TrialRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a trial on clusters that it launches or resets, and records a run for each.
 *
 * @param cluster the existing cluster to run on; empty to launch new ones
 * @param clusters how many
 * @param command the command line that repeats the trial
 */
record TrialRunner(
        CliContext context, Topology topology, Optional<String> cluster, int clusters, long seed, String command) {
    /** That of the scenario {@code survival}, so that the runs of both can be compared, also with those of earlier releases. */
    private static final String RUN_NAME = "SurvivalScenario-survivesEachDisturbance";

    /**
     * How a trial ended.
     *
     * @param folders of its runs; the first has the results of all clusters
     */
    record Ended(TrialResult result, int exitCode, List<Path> folders) {}

    /** Returns once all launched clusters are removed. */
    Ended run(TrialOptions trial) {
        RunProgress progress = new RunProgress(context.terminal());
        progress.say("nonet try (seed " + seed + ")");
        return TestInterrupt.guard(context, cluster, progress, () -> {
            List<ClusterRun> runs = new ArrayList<>();
            try {
                // The first one last, so that runs/latest is the run with all results.
                for (int number = clusters; number >= 1; number--) {
                    runs.add(0, begin(number, progress));
                }
                return run(trial, runs);
            } finally {
                progress.say(cluster.map(name -> "resetting cluster " + name + ", for at most 1 min ...")
                        .orElse("removing what is left of the clusters ..."));
                Parallel.forEach(runs, run -> close(run, progress));
            }
        });
    }

    /** The result holds, even if the cluster fails afterwards. */
    private static void close(ClusterRun run, RunProgress progress) {
        try {
            run.close();
        } catch (RuntimeException e) {
            progress.say("nonet: the cluster was not cleaned up: " + Story.reason(e));
        }
    }

    private ClusterRun begin(int number, RunProgress progress) {
        String title = "what your job survives" + (number == 1 ? "" : ", on cluster " + number);
        String name = RUN_NAME + (number == 1 ? "" : "OnCluster" + number);
        ClusterRun run = ClusterRun.begin(context.workingDirectory(), topology, cluster, name, title, seed, command);
        run.timeline().addListener(clusters == 1 ? progress : progress.labelled("[" + number + "] "));
        return run;
    }

    private Ended run(TrialOptions trial, List<ClusterRun> runs) {
        TrialResult result;
        int code;
        try {
            // A running cluster knows the thread that uses it, to interrupt it.
            result = TrialRun.run(
                    trial, runs.size() == 1 ? List.of(runs.get(0).borrow()) : Parallel.map(runs, ClusterRun::borrow));
            code = ExitCode.of(result.verdict());
        } catch (RuntimeException e) {
            if (ExitCode.of(e) == ExitCode.INTERNAL) {
                throw e;
            }
            // Only the trial itself can blame the job.
            code = ExitCode.of(e) == ExitCode.FAILED ? ExitCode.INCONCLUSIVE : ExitCode.of(e);
            Verdict verdict = code == ExitCode.UNUSABLE ? Verdict.UNSUPPORTED : Verdict.INCONCLUSIVE;
            Timeline timeline = runs.get(0).timeline();
            result = new TrialResult(
                    verdict,
                    timeline.redaction().apply(Story.reason(e)),
                    timeline.snapshot().values(JobTried.class),
                    timeline.snapshot().values(Step.class).stream()
                            .filter(Step::isWarning)
                            .map(Step::description)
                            .toList());
        }
        TrialResult ofAll = result;
        Parallel.forEach(runs, run -> run.finish(ofAll.verdict(), ofAll.reason()));
        return new Ended(
                result, code, runs.stream().map(run -> run.folder().path()).toList());
    }
}
