package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.RealServers.advice;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.again;
import static io.nonet.scenarios.trial.RealServers.changed;
import static io.nonet.scenarios.trial.RealServers.following;
import static io.nonet.scenarios.trial.RealServers.ids;
import static io.nonet.scenarios.trial.RealServers.job;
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

/** What a stop does to the requests of web applications. */
@Tag("trial")
class RealStopsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("node", "python");
    }

    @Test
    void aShellThatKeepsTheSignalIsNamed(Cluster cluster) {
        TrialResult result = Trial.of(job("node-sh")).against(DRAINED_CLIENT).run(cluster);

        result.requireSurvived();
        assertThat(ids(result.disturbances().get(0))).contains("ignored-stop-signal", "kept-connections");

        TrialResult better = again(cluster, changed(job("node-sh"), "command = \"./start.sh\"", ""))
                .against(DRAINED_CLIENT)
                .run(cluster);

        better.requireSurvived();
        assertThat(better.findings("ignored-stop-signal")).isEmpty();
    }

    /** Whether a request fails without the delay is luck. */
    @Test
    void aServiceWithoutADelayIsAdvisedOne(Cluster cluster) {
        TrialResult result = Trial.of(job("gunicorn-plain"))
                .against(DRAINED_CLIENT, ROLLING_UPDATE)
                .run(cluster);

        assertThat(advised(result)).containsExactly("shutdown_delay");

        TrialResult better = again(cluster, following(job("gunicorn-plain"), advice(result, "shutdown_delay")))
                .against(DRAINED_CLIENT, ROLLING_UPDATE)
                .run(cluster);

        better.requireSurvived();
        assertThat(advised(better)).isEmpty();
    }

    @Test
    void slowAnswersAreCutOffUnlessTheDelayOutlastsThem(Cluster cluster) {
        TrialResult result = Trial.of(job("node-slow"))
                .request("GET /export")
                .against(DRAINED_CLIENT)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("cut-off")).hasSize(1);

        JobFile patient =
                following(changed(job("node-slow"), "shutdown_delay = \"2s\"", ""), advice(result, "shutdown_delay"));
        again(cluster, patient)
                .request("GET /export")
                .against(DRAINED_CLIENT)
                .run(cluster)
                .requireSurvived();
    }
}
