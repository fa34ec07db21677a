package io.nonet.bench;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterLauncher;
import io.nonet.cluster.internal.LaunchFailure;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** Launches a cluster of nine nodes, which is removed when it is closed, or if the launch fails. */
final class BenchCluster implements LaunchFailure {
    private BenchCluster() {}

    static Cluster launch(Provisioner provisioner, Path folder, String name) {
        Clock clock = Clock.systemUTC();
        return new ClusterLauncher(
                        provisioner, clock, false, folder, Duration.ofHours(2), ClusterLauncher.DEFAULT_LIMIT)
                .launch(Topology.builder().name(name).build(), "bench", Timeline.start(clock), new BenchCluster());
    }

    @Override
    public void failed(Cluster cluster, RuntimeException cause) {
        System.err.println(cause.getMessage());
    }

    @Override
    public boolean keep() {
        return false;
    }
}
