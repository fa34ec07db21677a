package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.ISOLATED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.trial.JobCheck.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What requests alone do not show: data, copies, and what the user's check sees. */
@Tag("trial")
class TrialDataIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    /** A pinned round has the same with two instances. */
    @Test
    void aStoreThatLeavesItsDataBehindFailsAndGetsNoTwin(Cluster cluster) {
        TrialResult result = Trial.of(job("store", 1).file())
                .against(DRAINED_CLIENT)
                .request("GET /write")
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("data-left-behind"))
                .extracting(Finding::kind)
                .containsExactly(Finding.FAILURE);
        assertThat(result.disturbances().get(0).advice())
                .extracting(Advice::stanza)
                .containsExactly("ephemeral_disk");
    }

    @Test
    void aSingleInstanceComesBackWithTheDataThatACheckWrote(Cluster cluster) {
        Set<Phase> phases = ConcurrentHashMap.newKeySet();

        TrialResult result = Trial.of(job("store", 1)
                        .inGroup("ephemeral_disk {\nsticky = true\nmigrate = true\n}")
                        .file())
                .against(DRAINED_CLIENT)
                .maxOutage(Duration.ofMinutes(1))
                .check(moment -> {
                    phases.add(moment.phase());
                    assertThat(TestingShop.get(moment, "store", moment.phase() == Phase.BEFORE ? "/write" : "/read"))
                            .isEqualTo("1");
                })
                .run(cluster);

        result.requireSurvived();
        assertThat(phases).containsExactlyInAnyOrder(Phase.values());
        Single single =
                result.disturbances().get(0).details().orElseThrow().singles().get(0);
        assertThat(single.withData()).contains(true);
        assertThat(single.downFor()).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void aWorkerThatIsCutOffRunsTwiceAndIsNotChecked(Cluster cluster) {
        TrialResult result = Trial.of(job("worker", 1).withoutService().file())
                .against(ISOLATED_CLIENT)
                .hold(Duration.ofSeconds(8))
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.disturbances()).allMatch(JobTried::cameBackUnchecked);
        assertThat(result.findings("two-at-once").get(0).duration().orElseThrow())
                .isGreaterThan(Duration.ofSeconds(8));
    }

    @Test
    void aCheckSeesWhatConnectionsDoNot(Cluster cluster) {
        TrialResult result = Trial.of(job("db", 2).withTcpCheck().warmingUp(12).file())
                .against(ROLLING_UPDATE)
                .check(moment -> TestingShop.get(moment, "db", "/read"))
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.disturbances().get(0).failedRequests()).contains(0);
        assertThat(result.findings("check-failed")).isNotEmpty();
        assertThat(result.findings("early-check")).hasSize(1);
    }

    @Test
    void aCheckThatNeverPassesMakesTheTrialInconclusive(Cluster cluster) {
        TrialResult result = Trial.of(job("web", 1).file())
                .check(moment -> {
                    throw new IOException("no such table");
                })
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.reason()).contains("no such table");
        assertThat(result.disturbances()).isEmpty();
    }
}
