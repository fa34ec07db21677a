package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DYING_RELEASE;
import static io.nonet.scenarios.trial.Disturbance.UNHEALTHY_RELEASE;
import static io.nonet.scenarios.trial.Disturbance.UNSTARTABLE_RELEASE;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.again;
import static io.nonet.scenarios.trial.RealServers.changed;
import static io.nonet.scenarios.trial.RealServers.ids;
import static io.nonet.scenarios.trial.RealServers.job;
import static io.nonet.scenarios.trial.RealServers.single;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Gunicorn and PostgreSQL get versions that are broken on purpose. */
@Tag("trial")
class BadReleasesIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("python", "postgres");
    }

    private static JobFile updating(String job, String... lines) {
        return changed(job(job), "update {", "update {\n" + String.join("\n", lines));
    }

    @Test
    void aCanaryKeepsTheUsersServedWhomAJobWithoutOneLoses(Cluster cluster) {
        TrialResult bare = Trial.of(updating("gunicorn-sound", "max_parallel = 2"))
                .against(UNSTARTABLE_RELEASE, UNHEALTHY_RELEASE)
                .run(cluster);

        assertThat(bare.disturbances()).hasSize(2).allSatisfy(one -> {
            assertThat(ids(one)).as(one.reason()).contains("not-reverted", "failed-requests");
            assertThat(one.backAfter()).isEmpty();
        });
        assertThat(advised(bare)).containsOnly("canary", "auto_revert");

        TrialResult careful = again(
                        cluster, updating("gunicorn-sound", "max_parallel = 2", "canary = 1", "auto_revert = true"))
                .against(UNSTARTABLE_RELEASE, UNHEALTHY_RELEASE)
                .run(cluster);

        careful.requireSurvived();
        assertThat(careful.disturbances()).hasSize(2).allSatisfy(one -> {
            assertThat(one.failedRequests()).contains(0);
            assertThat(ids(one)).contains("bad-release", "canary-unused");
        });
    }

    @Test
    void aVersionThatDiesLateIsTakenForGood(Cluster cluster) {
        TrialResult result = Trial.of(updating("gunicorn-sound", "auto_revert = true"))
                .against(DYING_RELEASE)
                .run(cluster);

        assertThat(result.findings("bad-release-accepted")).as(result.reason()).hasSize(1);
        assertThat(advised(result)).containsExactlyInAnyOrder("min_healthy_time", "canary");
    }

    @Test
    void aSingleInstanceSurvivesIfNomadGoesBackAndItsOutageIsComputed(Cluster cluster) {
        TrialResult result = Trial.of(updating("pg-volume", "auto_revert = true"))
                .against(UNSTARTABLE_RELEASE)
                .run(cluster);

        result.requireSurvived();
        JobTried.Single single = single(result.disturbances().get(0));
        assertThat(single.withData()).contains(true);
        assertThat(single.downFor()).isBetween(Duration.ofSeconds(590), Duration.ofSeconds(660));
        assertThat(advised(result)).containsExactly("progress_deadline");
    }

    @Test
    void withAHoldNomadsOwnDeadlineEndsTheDeployment(Cluster cluster) {
        TrialResult result = Trial.of(
                        updating("pg-volume", "healthy_deadline = \"20s\"", "progress_deadline = \"35s\""))
                .against(UNHEALTHY_RELEASE)
                .hold(Duration.ofMinutes(2))
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(single(result.disturbances().get(0)).cameBack()).isFalse();
        assertThat(cluster.nomad().jobs().history("postgres").deployments())
                .anyMatch(deployment -> deployment.statusDescription().contains("progress deadline"));
    }

    /** Nomad lists its own services whatever their checks say. */
    @Test
    void traefikSendsRequestsToABrokenCanaryUnlessItHasOtherTags(Cluster cluster) {
        String port = "port = \"http\"";
        JobFile routed = changed(
                updating("gunicorn-sound", "canary = 1", "auto_revert = true"),
                port,
                port + "\nprovider = \"nomad\"\ntags = [\"traefik.http.routers.web.rule=Host(`web.example`)\"]");

        TrialResult result = Trial.of(routed)
                .through(Balancer.TRAEFIK_FAST)
                .against(UNHEALTHY_RELEASE)
                .run(cluster);

        assertThat(ids(result.disturbances().get(0))).as(result.reason()).contains("canary-used", "failed-requests");
        assertThat(advised(result)).containsExactly("canary_tags");

        String tags = RealServers.advice(result, "canary_tags")
                .lines()
                .lines()
                .filter(line -> line.contains("canary_tags"))
                .findFirst()
                .orElseThrow();
        TrialResult hidden = again(cluster, changed(routed, port, port + "\n" + tags))
                .through(Balancer.TRAEFIK_FAST)
                .against(UNHEALTHY_RELEASE)
                .run(cluster);

        hidden.requireSurvived();
        assertThat(hidden.findings("canary-unused")).hasSize(1);
    }
}
