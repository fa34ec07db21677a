package io.nonet.scenarios.assertions;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;

/**
 * Assertions on clusters, jobs and their traffic.
 *
 * <pre>{@code
 * assertThat(cluster).isHealthy();
 * assertThat(job).hasHealthyAllocations(3).withoutOverlap();
 * assertThat(traffic).hasGoodAnswers(100).hasNoFailures();
 * }</pre>
 *
 * <p>An assertion never waits for something wrong to come right; for that, use Awaitility's {@code untilAsserted}. It does wait where it could
 * only pass because something has not happened yet, as during an update.
 */
public final class NonetAssertions {
    private NonetAssertions() {}

    public static ClusterAssert assertThat(Cluster actual) {
        return new ClusterAssert(
                actual,
                cluster -> RunningCluster.of(cluster).readiness().check().problems());
    }

    public static RunningJobAssert assertThat(RunningJob actual) {
        return new RunningJobAssert(actual);
    }

    public static ServiceTrafficAssert assertThat(ServiceTraffic actual) {
        return new ServiceTrafficAssert(actual);
    }
}
