package io.nonet.scenarios.assertions;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Readiness;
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
 * <p>Each assertion checks once, at the moment of the call; only {@code hasNoFailures} waits for the answers to current requests. To wait for
 * a condition, use Awaitility's {@code untilAsserted}.
 */
public final class NonetAssertions {
    private NonetAssertions() {}

    public static ClusterAssert assertThat(Cluster actual) {
        return new ClusterAssert(actual, cluster -> Readiness.of(cluster).problems());
    }

    public static RunningJobAssert assertThat(RunningJob actual) {
        return new RunningJobAssert(actual);
    }

    public static ServiceTrafficAssert assertThat(ServiceTraffic actual) {
        return new ServiceTrafficAssert(actual);
    }
}
