package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.ofBoard;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocations;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** State that the files of a running program do not show, and servers that must get no writes. */
@Tag("trial")
class RealStateIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("python", "redis");
    }

    @Test
    void whatAProgramSavesAtItsStopIsLeftBehindUnlessItHasAVolume(Cluster cluster) {
        UnaryOperator<Trial> visits = trial ->
                trial.request("POST /").against(Disturbance.ROLLING_UPDATE).maxOutage(RealServers.ANY_OUTAGE);

        TrialResult result = visits.apply(Trial.of(ofBoard("saved-at-stop"))).run(cluster);

        assertThat(RealServers.failures(result)).as(result.reason()).containsExactly("data-left-behind");
        assertThat(result.findings("writes-at-stop")).hasSize(1);
        assertThat(advised(result)).containsExactly("volume");
        assertThat(RealServers.advice(result, "volume").lines()).contains("\"/var/lib/visits\"");

        TrialResult better = visits.apply(RealServers.again(
                        cluster, RealServers.following(ofBoard("saved-at-stop"), RealServers.advice(result, "volume"))))
                .run(cluster);

        better.requireSurvived();
        assertThat(RealServers.single(better.disturbances().get(0)).withData()).contains(true);
    }

    @Test
    void aServerWithoutAServiceIsState(Cluster cluster) {
        TrialResult result = Trial.of(ofBoard("store-in-sidecar"))
                .against(Disturbance.ROLLING_UPDATE)
                .run(cluster);

        assertThat(RealServers.failures(result)).as(result.reason()).contains("failed-requests");
        assertThat(result.findings("no-writes")).hasSize(1);
        assertThat(advised(result)).doesNotContain("update", "count");
    }

    @Test
    void aProxyBesideAServerGetsNoWrites(Cluster cluster) {
        TrialResult result = Trial.of(RealServers.job("redis-proxy"))
                .against(Disturbance.LOST_CONSUL_AGENT)
                .maxOutage(RealServers.ANY_OUTAGE)
                .run(cluster);

        assertThat(result.disturbances()).as(result.reason()).hasSize(1);
        Allocations allocations = cluster.nomad().allocations();
        assertThat(allocations.logs(allocations.list().get(0).id(), "proxy", Allocations.Output.STDOUT))
                .contains("SMEMBERS")
                .doesNotContain("SADD");
    }

    @Test
    void anIdleProgramRecoversOnlyIfItsFolderIsOnItsVolume(Cluster cluster) {
        JobFile job = RealServers.job("idle-files");

        TrialResult result =
                Trial.of(job).withRecovery().against(Disturbance.ROLLING_UPDATE).run(cluster);

        assertThat(RealServers.failures(result)).as(result.reason()).containsExactly("unused-volume");
        assertThat(result.reason()).contains("/var/lib/files/public");
        RealServers.again(cluster, RealServers.changed(job, "\"/data\"", "\"/var/lib/files\""))
                .withRecovery()
                .against(Disturbance.ROLLING_UPDATE)
                .run(cluster)
                .requireSurvived();
    }
}
