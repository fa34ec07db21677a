package io.nonet.cli.trial;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.StepPrinter;
import io.nonet.cli.test.JobCluster;
import io.nonet.client.nomad.JobSpec;
import io.nonet.docker.internal.EngineCapacity;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Shapes;
import io.nonet.trial.internal.run.Shares;
import io.nonet.trial.internal.run.TrialOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The clusters of a trial.
 *
 * @param shares the disturbances of each
 * @param shape the cluster for some disturbances
 * @param launches the order in which the clusters are launched
 * @param running the existing cluster to run on; empty to launch new ones
 */
record TrialLayout(
        List<List<Disturbance>> shares,
        Function<List<Disturbance>, Topology> shape,
        LaunchOrder launches,
        Optional<String> running) {
    /** One disturbance after another on the whole cluster. */
    static TrialLayout single(TrialOptions trial, Topology topology, Optional<String> running) {
        return new TrialLayout(List.of(trial.selection.all()), any -> topology, LaunchOrder.NONE, running);
    }

    /**
     * Disturbances side by side. Tells the trial which of them share a round. A user's check may know nodes and disturbances by their names, so
     * with one the clusters stay whole, and no round is shared.
     *
     * @param wanted the number of clusters; empty for as many as the host bears
     * @param mayShrink whether Nonet has chosen the nodes
     */
    static TrialLayout sideBySide(
            CliContext context, TrialOptions trial, Topology topology, Optional<Integer> wanted, boolean mayShrink) {
        List<JobModel> jobs =
                trial.read.orElseThrow().stream().map(AdaptedJob::model).toList();
        Shares shares = new Shares(trial.selection, topology, jobs, trial.check.isEmpty());
        trial.together = shares.together();
        int clusters = wanted.orElseGet(() -> shares.among(2).size() == 1 ? 1 : borne(context, trial, shares, jobs));
        List<JobSpec> ofAllVersions = Stream.concat(
                        trial.read.orElseThrow().stream(), trial.oldRead.orElse(List.of()).stream())
                .map(AdaptedJob::spec)
                .toList();
        List<List<Disturbance>> divided = shares.among(clusters);
        return new TrialLayout(
                divided,
                share ->
                        mayShrink && trial.check.isEmpty() ? Shapes.smallest(topology, ofAllVersions, share) : topology,
                divided.size() == 1
                        ? LaunchOrder.NONE
                        : LaunchOrder.of(
                                divided, shares::seconds, EngineCapacity.read().processors()),
                Optional.empty());
    }

    private static int borne(CliContext context, TrialOptions trial, Shares shares, List<JobModel> jobs) {
        Timeline pulls = Timeline.start(context.clock());
        pulls.addListener(
                new StepPrinter(line -> context.terminal().say(JobCluster.withoutSecrets(trial.files, line)), true));
        boolean hasImages =
                TaskImages.pull(jobs.stream().filter(job -> !job.isBatch()).toList(), pulls);
        // Otherwise each client may have to pull for itself.
        return hasImages ? shares.clustersFor(EngineCapacity.read()) : 1;
    }
}
