package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Advice;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A trial of several jobs judges each, says what it covers, and advises changes only for those that suffered. */
@Tag("trial")
class TrialIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void judgesEachJobOfAnUpdate(Cluster cluster) {
        TrialResult result = Trial.of(
                        job("web", 1)
                                .inService("provider = \"nomad\"")
                                .inGroup("update {\ncanary = 1\nauto_promote = true\n}")
                                .file(),
                        job("api", 1).file(),
                        job("db", 1).withTcpCheck().file(),
                        job("worker", 1).withoutService().file())
                .against(ROLLING_UPDATE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.disturbances())
                .extracting(
                        JobTried::verdict,
                        one -> one.details().orElseThrow().asked(),
                        one -> one.advice().stream().map(Advice::stanza).toList())
                .containsExactly(
                        tuple(Verdict.PASSED, List.of("GET /health of service web"), List.of()),
                        tuple(Verdict.FAILED, List.of("GET /health of service api"), List.of("update")),
                        tuple(Verdict.FAILED, List.of("only TCP connections to service db"), List.of()),
                        tuple(Verdict.INCONCLUSIVE, List.of(), List.of()));
        assertThat(result.disturbances().get(3).cameBackUnchecked()).isTrue();
    }
}
