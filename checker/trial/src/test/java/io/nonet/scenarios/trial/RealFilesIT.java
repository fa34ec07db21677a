package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.RealServers.ANY_OUTAGE;
import static io.nonet.scenarios.trial.RealServers.advice;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.again;
import static io.nonet.scenarios.trial.RealServers.changed;
import static io.nonet.scenarios.trial.RealServers.job;
import static io.nonet.scenarios.trial.RealServers.single;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Programs whose files show what is data. */
@Tag("trial")
class RealFilesIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("prometheus", "python");
    }

    @Test
    void prometheusKeepsItsSeriesOnlyInTheDiskThatMoves(Cluster cluster) {
        TrialResult result = Trial.of(job("prometheus"))
                .against(DRAINED_CLIENT)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(single(result.disturbances().get(0)).withData()).contains(false);
        assertThat(advised(result)).containsExactly("volumes");
        assertThat(advice(result, "volumes").lines()).contains("../alloc/data:/prometheus");

        JobFile moving = changed(job("prometheus"), "volumes = [", "volumes = [\"../alloc/data:/prometheus\", ");
        TrialResult better = again(cluster, moving)
                .against(DRAINED_CLIENT)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        better.requireSurvived();
        assertThat(single(better.disturbances().get(0)).withData()).contains(true);
    }

    @Test
    void aPathCanBeACache(Cluster cluster) {
        Trial.of(job("prometheus"))
                .cache("/prometheus")
                .against(ROLLING_UPDATE)
                .maxOutage(ANY_OUTAGE)
                .run(cluster)
                .requireSurvived();
    }

    @Test
    void compiledAndTemporaryFilesAreNoData(Cluster cluster) {
        TrialResult result = Trial.of(job("gunicorn-sound"))
                .request("GET /")
                .against(KILLED_TASK, ROLLING_UPDATE)
                .run(cluster);

        result.requireSurvived();
        assertThat(advised(result)).isEmpty();
    }
}
