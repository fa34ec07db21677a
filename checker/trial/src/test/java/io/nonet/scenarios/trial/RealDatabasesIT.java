package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.RealServers.ANY_OUTAGE;
import static io.nonet.scenarios.trial.RealServers.advice;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.again;
import static io.nonet.scenarios.trial.RealServers.following;
import static io.nonet.scenarios.trial.RealServers.ids;
import static io.nonet.scenarios.trial.RealServers.job;
import static io.nonet.scenarios.trial.RealServers.single;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** PostgreSQL and MariaDB get records, and keep or lose them. */
@Tag("trial")
class RealDatabasesIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("postgres", "mariadb");
    }

    @Test
    void aDatabaseWithoutAVolumeLosesAllAndKeepsItWithOne(Cluster cluster) {
        TrialResult result = Trial.of(job("pg-novolume"))
                .against(KILLED_TASK)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("writes-lost")).singleElement().asString().contains("PostgreSQL");
        assertThat(single(result.disturbances().get(0)).withData()).contains(false);
        assertThat(advised(result)).containsExactly("volume");
        assertThat(cluster.timeline().snapshot().ofType(Observation.class).toString())
                .doesNotContain("elephant-in-the-shop");

        TrialResult better = again(cluster, following(job("pg-novolume"), advice(result, "volume")))
                .against(KILLED_TASK)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        better.requireSurvived();
        assertThat(single(better.disturbances().get(0)).withData()).contains(true);
    }

    @Test
    void itsFilesShowTheLossWithoutWrites(Cluster cluster) {
        TrialResult result = Trial.of(job("pg-novolume"))
                .withoutWrites()
                .against(ROLLING_UPDATE)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(ids(result.disturbances().get(0)))
                .contains("data-left-behind")
                .doesNotContain("writes", "writes-lost");
    }

    @Test
    void aDatabaseOnAVolumeIsDownWhileItsClientIsDrainedAndKeepsItsData(Cluster cluster) {
        TrialResult result = Trial.of(job("pg-volume"))
                .against(DRAINED_CLIENT, ROLLING_UPDATE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.disturbances()).hasSize(2).allSatisfy(one -> {
            assertThat(single(one).withData()).contains(true);
            assertThat(ids(one)).contains("writes", "kept-connections");
        });
        // On a fast computer, no part of the update's downtime is long enough for a note.
        assertThat(ids(result.disturbances().get(0))).contains("pinned", "downtime");
        assertThat(advised(result)).isEmpty();
    }

    @Test
    void mariaDbKeepsItsWritesInACrash(Cluster cluster) {
        TrialResult result = Trial.of(job("mariadb-volume"))
                .against(KILLED_TASK)
                .maxOutage(ANY_OUTAGE)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.findings("writes")).singleElement().asString().contains("MySQL");
    }
}
