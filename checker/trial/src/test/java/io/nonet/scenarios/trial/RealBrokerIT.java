package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.RealServers.ANY_OUTAGE;
import static io.nonet.scenarios.trial.RealServers.advice;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.again;
import static io.nonet.scenarios.trial.RealServers.following;
import static io.nonet.scenarios.trial.RealServers.job;
import static io.nonet.scenarios.trial.RealServers.single;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** RabbitMQ names its database after its container. */
@Tag("trial")
class RealBrokerIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("rabbitmq");
    }

    @Test
    void aBrokerLosesItsMessagesBesideTheirFilesUnlessItHasAHostName(Cluster cluster) {
        TrialResult result = Trial.of(job("rabbitmq"))
                .against(ROLLING_UPDATE)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("writes-lost")).singleElement().asString().contains("AMQP");
        assertThat(single(result.disturbances().get(0)).withData()).contains(false);
        assertThat(advised(result)).containsExactly("hostname");

        TrialResult better = again(cluster, following(job("rabbitmq"), advice(result, "hostname")))
                .against(ROLLING_UPDATE)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        better.requireSurvived();
        assertThat(single(better.disturbances().get(0)).withData()).contains(true);
        assertThat(advised(better)).isEmpty();
    }
}
