package consumer;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Chaos;
import io.nonet.cluster.*;
import io.nonet.junit.NonetTest;
import io.nonet.observe.*;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.model.RunReader;
import io.nonet.scenarios.workload.*;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.*;

/** Goes once through each library whose version the user's build chooses. */
@NonetTest(layout = "single")
class ClusterTest {
    private static RunFolder ofTheFirst;

    @Test
    void runsAJobUnderAFault(Cluster cluster, RunFolder folder) {
        ofTheFirst = folder;
        var shop = RunningJob.deploy(cluster, JobFile.read(Path.of("../../own-job-test/shop.nomad.hcl")));
        try (var traffic = shop.traffic("/");
                var slow = Chaos.on(cluster).slowDown(cluster.consulEndpoint(shop.anyClient()), Duration.ofMillis(200))) {
            cluster.consul().kv().put("left", "over");
            assertThat(traffic).hasNoFailures();
        }
    }

    /** JUnit runs it after the tests of the class around it. */
    @Nested
    class Afterwards {
        @BeforeAll
        static void setUp(Cluster cluster) {
            cluster.consul().kv().put("set", "up");
        }

        @RepeatedTest(2)
        void hasOnlyTheSetUp(Cluster cluster) {
            assertThat(cluster.consul().kv().keys("")).containsExactly("set");
        }

        @Test
        void theFirstRunHasAReport() {
            var run = RunReader.read(ofTheFirst.runFile());
            assertThat(run.passed()).isTrue();
            assertThat(ReportFormat.HTML.text(run)).contains("latency");
        }
    }
}
