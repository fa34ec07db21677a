package io.nonet.jobs.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.jobs.testing.TestingCluster;
import io.nonet.scenarios.workload.Polling;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsulDiscoveryTest {
    private static final String ONE = """
            [{"Node": {"Node": "nomad-client-0", "Address": "10.64.0.17"}, "Checks": [],
              "Service": {"ID": "web-0", "Service": "web", "Port": 80, "Address": "", "Tags": null}}]""";
    private static final String NONE = "[]";
    /** Each query starts after the last answer was taken in, so the fourth proves that three were. */
    private static final int QUERIES = 4;

    @TempDir
    private Path folder;

    @Test
    void ignoresAStreamedAnswerOfAServerThatIsBehind() {
        assertThat(fewest(answer(40, ONE), answer(1, NONE), answer(40, ONE))).isOne();
    }

    @Test
    void believesANewerAnswerWithoutInstances() {
        assertThat(fewest(answer(40, ONE), answer(41, NONE), answer(41, ONE))).isZero();
    }

    @Test
    void believesTheLeaderIfItsIndexWentBackAsAfterARestore() {
        assertThat(fewest(answer(40, ONE), answer(7, NONE), answer(7, NONE))).isZero();
    }

    /** The fewest instances, if the first query gets one answer, those that wait the second, and later ones that do not wait the third. */
    private int fewest(MockResponse first, MockResponse streamed, MockResponse ofLeader) {
        AtomicInteger queries = new AtomicInteger();
        try (var agents = new TestingCluster(folder)) {
            agents.answers("/v1/health/service/web", request -> {
                if (queries.incrementAndGet() == 1) {
                    return first;
                }
                return "0".equals(request.getUrl().queryParameter("index")) ? ofLeader : streamed;
            });
            Cluster cluster = agents.cluster();
            try (var instances = ConsulDiscovery.follow(cluster.consul(), "web", cluster.timeline())) {
                long since = cluster.timeline().nanos();
                int enough = queries.get() + QUERIES;
                Polling.await(enough + " queries", Polling.SOON).until(queries::get, sent -> sent >= enough);
                return instances.fewestSince(since);
            }
        }
    }

    private static MockResponse answer(long index, String instances) {
        return new MockResponse.Builder()
                .addHeader("X-Consul-Index", index)
                .addHeader("X-Consul-KnownLeader", true)
                .addHeader("X-Consul-LastContact", 0)
                .body(instances)
                .build();
    }
}
