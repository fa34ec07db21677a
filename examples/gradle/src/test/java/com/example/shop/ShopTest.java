package com.example.shop;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.*;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@NonetTest(layout = "single")
class ShopTest {
    @Test
    void theShopAnswers(Cluster cluster) {
        var shop = RunningJob.deploy(cluster, JobFile.read(Path.of("shop.nomad.hcl")));
        try (var traffic = shop.traffic("/")) {
            assertThat(traffic).hasNoFailures();
        }
    }
}
