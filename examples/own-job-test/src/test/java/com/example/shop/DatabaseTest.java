package com.example.shop;

import static io.nonet.scenarios.workload.Polling.*;

import io.nonet.chaos.*;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.*;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.*;

@Testcontainers
@NonetTest(layout = "single", offline = true)
class DatabaseTest {
    @Container
    static final GenericContainer<?> postgres = new GenericContainer<>("postgres:15")
            .withEnv("POSTGRES_PASSWORD", "secret")
            .withExposedPorts(5432);

    @Test
    void theOrdersAreDownOnlyWhileTheirDatabaseIsCutOff(Cluster cluster) {
        cluster.expose("db", postgres); // jobs reach it as db.service.consul:5432
        var orders = RunningJob.deploy(cluster, JobFile.read(Path.of("orders.nomad.hcl")));

        try (var cut = Chaos.on(cluster).inject(ServiceFault.isolate("db"))) {
            cut.awaitEffect();
            await("a failing check", SOON).until(() -> orders.servicesDown().contains("orders"));
        }
        orders.awaitHealthy();
    }
}
