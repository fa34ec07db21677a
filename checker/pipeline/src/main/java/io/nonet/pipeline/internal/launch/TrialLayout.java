package io.nonet.pipeline.internal.launch;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.client.nomad.JobSpec;
import io.nonet.docker.internal.EngineCapacity;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Timeline;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Shares;
import io.nonet.trial.internal.run.SmallestTopology;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says how many clusters a trial ({@code nonet try}) launches, with which topology, and which disturbances each of them runs.
 *
 * @param shares the disturbances of each
 * @param shape the cluster for some disturbances
 * @param launches the order in which the clusters are launched
 * @param together the disturbances that share a round
 */
record TrialLayout(
        List<List<Disturbance>> shares,
        Function<List<Disturbance>, Topology> shape,
        LaunchOrder launches,
        List<Disturbance> together) {
    /** A user's check may know nodes and disturbances by their names, so with one the clusters stay whole, and no round is shared. */
    static TrialLayout of(Host host, FittedJob fitted, Topology topology) {
        TrialRequest request = fitted.request();
        ClusterChoice choice = fitted.job().cluster();
        // A check may keep its state in one file, so it runs on several clusters at once only if the user says so.
        Optional<Integer> wanted = choice.parallel().or(() -> request.check().map(any -> 1));
        if (wanted.equals(Optional.of(1))
                || choice.running().isPresent()
                || request.onlyStarts()
                || request.change().isPresent()) {
            return new TrialLayout(List.of(request.selection().all()), any -> topology, LaunchOrder.NONE, List.of());
        }
        List<JobModel> jobs =
                fitted.parsed().running(false).stream().map(AdaptedJob::model).toList();
        Shares shares =
                new Shares(request.selection(), topology, jobs, request.check().isEmpty());
        List<List<Disturbance>> divided = shares.among(
                wanted.orElseGet(() -> shares.among(2).size() == 1 ? 1 : borne(host, request, shares, jobs)));
        List<JobSpec> ofAllVersions =
                fitted.parsed().ofAllVersions().stream().map(AdaptedJob::spec).toList();
        boolean shrinks = choice.mayShrink() && request.check().isEmpty();
        return new TrialLayout(
                divided,
                share -> shrinks ? SmallestTopology.smallest(topology, ofAllVersions, share) : topology,
                divided.size() == 1
                        ? LaunchOrder.NONE
                        : LaunchOrder.of(
                                divided, shares::seconds, EngineCapacity.read().processors()),
                shares.together());
    }

    private static int borne(Host host, TrialRequest request, Shares shares, List<JobModel> jobs) {
        Timeline pulls = Timeline.start(host.clock());
        pulls.addListener(new StepPrinter(line -> host.say(request.withoutSecrets(line)), true));
        boolean hasImages = TaskImages.pull(jobs, pulls);
        // Otherwise each client may have to pull for itself.
        return hasImages ? shares.clustersFor(EngineCapacity.read()) : 1;
    }
}
