package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.RealServers.ANY_OUTAGE;
import static io.nonet.scenarios.trial.RealServers.advice;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.again;
import static io.nonet.scenarios.trial.RealServers.changed;
import static io.nonet.scenarios.trial.RealServers.following;
import static io.nonet.scenarios.trial.RealServers.ids;
import static io.nonet.scenarios.trial.RealServers.job;
import static io.nonet.scenarios.trial.RealServers.single;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Redis as a cache, and as the queue of workers. */
@Tag("trial")
class RealCacheIT {
    private static final String JOURNAL = "\"--appendonly\", \"yes\"";

    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("redis", "python");
    }

    @Test
    void mostOfItsOutageIsTheDelayOfItsRestart(Cluster cluster) {
        TrialResult result = Trial.of(job("redis-cache"))
                .against(KILLED_TASK, ROLLING_UPDATE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("downtime").get(0).text()).contains("restart.delay");
        assertThat(result.findings("writes-lost").get(0).text()).contains("--cache redis-cache");
        assertThat(advised(result)).doesNotContain("shutdown_delay");

        JobFile quick = changed(following(job("redis-cache"), advice(result, "restart")), "\"10s\"", "\"2s\"");
        TrialResult better = again(cluster, quick)
                .cache("redis-cache")
                .against(KILLED_TASK)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        better.requireSurvived();
        JobTried tried = better.disturbances().get(0);
        assertThat(single(tried).downFor())
                .isLessThan(single(result.disturbances().get(0)).downFor());
        assertThat(single(tried).withData()).isEmpty();
        assertThat(ids(tried)).isSubsetOf("downtime", "kept-connections");
    }

    @Test
    void aRedisThatIsNoCacheNeedsAVolumeAndAJournal(Cluster cluster) {
        JobFile store = changed(job("redis-cache"), "\"--maxmemory-policy\", \"allkeys-lru\"", "\"--port\", \"6379\"");

        TrialResult result =
                Trial.of(store).against(KILLED_TASK).maxOutage(ANY_OUTAGE).run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(advised(result)).containsExactlyInAnyOrder("volume", "args");
        assertThat(advice(result, "args").lines()).contains(JOURNAL);

        JobFile saving = changed(following(store, advice(result, "volume")), "\"--port\", \"6379\"", JOURNAL);
        TrialResult better = again(cluster, saving)
                .against(KILLED_TASK)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        better.requireSurvived();
        assertThat(single(better.disturbances().get(0)).withData()).contains(true);
    }

    @Test
    void aFailedLoginIsSaidAndConnectionsEarnNoYes(Cluster cluster) {
        JobFile locked =
                changed(job("redis-cache"), "\"--maxmemory\",", "\"--user\", \"default\", \"off\", \"--maxmemory\",");

        TrialResult result = Trial.of(locked)
                .against(ROLLING_UPDATE)
                .cache("redis-cache")
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("no-writes")).singleElement().asString().contains("Redis");
        assertThat(result.disturbances().get(0).details().orElseThrow().asked())
                .singleElement()
                .asString()
                .contains("TCP");
    }

    @Test
    void workersNeverGetAYesWithoutACheck(Cluster cluster) {
        TrialResult result = Trial.of(job("worker"), job("redis-cache"))
                .cache("redis-cache")
                .against(DRAINED_CLIENT)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("work-not-checked")).hasSize(1);
    }

    @Test
    void aCacheThatNoJobHasIsRefused(Cluster cluster) {
        Trial trial = Trial.of(job("redis-cache")).cache("redis");

        assertThatThrownBy(() -> trial.run(cluster))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("redis-cache");
    }
}
