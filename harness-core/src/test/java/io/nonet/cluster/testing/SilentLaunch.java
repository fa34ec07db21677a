package io.nonet.cluster.testing;

import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.launch.LaunchListener;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import java.time.Duration;

/** Launches a cluster for a test that does not look at the launch's messages. */
public record SilentLaunch(Timeline timeline) implements LaunchListener {
    public static RunningCluster launch(
            ExistingClusters clusters,
            Topology topology,
            LaunchRequest.Purpose purpose,
            Duration limit,
            Timeline timeline) {
        var request = new LaunchRequest(topology, purpose, Duration.ofHours(1), limit);
        return new ClusterLauncher(clusters).launch(request, new SilentLaunch(timeline), cluster -> cluster);
    }

    @Override
    public Run begin(Topology named) {
        return new Run("run", timeline);
    }

    @Override
    public void note(String line) {}
}
