package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.RealServers.job;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sound jobs of several kinds get a yes. The stack needs a spare client. */
@Tag("trial")
class RealStackIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder()
                    .consulServers(1)
                    .nomadServers(1)
                    .nomadClients(3)
                    .build())
            .build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("postgres", "python", "nginx");
    }

    @Test
    void aShopSurvivesTheDrainOfItsApplication(Cluster cluster) {
        Trial.of(job("stack/postgres"), job("stack/web"), job("stack/nginx"))
                .service("web")
                .request("nginx GET /orders")
                .against(DRAINED_CLIENT)
                .run(cluster)
                .requireSurvived();
    }

    @Test
    void anApplicationMayNeedLongToStart(Cluster cluster) {
        Trial.of(job("slow-sound")).against(KILLED_TASK).run(cluster).requireSurvived();
    }

    @Test
    void aNightlyScriptRunsOnceAndIsDone(Cluster cluster) {
        Trial.of(job("cleanup")).against(List.of()).run(cluster).requireSurvived();
    }
}
