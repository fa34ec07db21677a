package io.nonet.bench;

import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.launch.LaunchListener;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** Launches a cluster of nine nodes, which is removed when it is closed, or if the launch fails. */
final class BenchCluster implements LaunchListener {
    private BenchCluster() {}

    static RunningCluster launch(Provisioner provisioner, Path folder, String name) {
        var request = new LaunchRequest(
                Topology.builder().name(name).build(),
                LaunchRequest.Purpose.ONE_COMMAND,
                Duration.ofHours(2),
                ClusterLauncher.DEFAULT_LIMIT);
        return new ClusterLauncher(new ExistingClusters(provisioner, Clock.systemUTC(), folder))
                .launch(request, new BenchCluster(), cluster -> cluster);
    }

    @Override
    public Run begin(Topology named) {
        return new Run("bench", Timeline.start(Clock.systemUTC()));
    }

    @Override
    public void note(String line) {}
}
