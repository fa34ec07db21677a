package com.example.orders;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.*;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@NonetTest(layout = "single")
class OrdersIT {
    @Test
    void theJarOfThisBuildAnswers(Cluster cluster) {
        var file = JobFile.read(Path.of("orders.nomad.hcl")).withArtifact("orders", Path.of("target/orders.jar"));
        try (var traffic = RunningJob.deploy(cluster, file).traffic("/orders")) {
            assertThat(traffic).hasNoFailures();
        }
    }
}
