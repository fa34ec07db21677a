package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.RealServers.ANY_OUTAGE;
import static io.nonet.scenarios.trial.RealServers.changed;
import static io.nonet.scenarios.trial.RealServers.ids;
import static io.nonet.scenarios.trial.RealServers.job;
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

/** Gunicorn and PostgreSQL are rolled out over their old versions, and these again. */
@Tag("trial")
class ReleaseIT {
    private static final String PORTS = "ports = [\"http\"]";

    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("python", "postgres");
    }

    private static TrialResult release(Cluster cluster, JobFile old, JobFile next, String against) {
        return Trial.of(next)
                .from(old)
                .against(Disturbance.chosen(against))
                .maxOutage(ANY_OUTAGE)
                .run(cluster);
    }

    @Test
    void aSoundReleaseIsPromotedAndTakenBackAndThenDisturbed(Cluster cluster) {
        JobFile old = changed(job("gunicorn-sound"), "update {", "update {\ncanary = 1");
        JobFile next = changed(old, "driver = \"docker\"", "driver = \"docker\"\nenv { MODE = \"secret-colour\" }");

        TrialResult result = release(cluster, old, next, "drained-client");

        result.requireSurvived();
        assertThat(result.disturbances())
                .map(JobTried::disturbance)
                .containsExactly("release", "rollback", "drained-client");
        assertThat(ids(result.disturbances().get(0))).contains("canary-used", "promoted");
        assertThat(result.findings("plan"))
                .singleElement()
                .asString()
                .contains("env.MODE", "2 instances")
                .doesNotContain("secret-colour");
        assertThat(cluster.nomad().jobs().spec("web").orElseThrow().json().toString())
                .contains("secret-colour");
    }

    @Test
    void aVolumeAtAnotherPathLosesTheDataAndAnotherPortItsClients(Cluster cluster) {
        JobFile old = job("pg-volume");
        JobFile next = changed(
                changed(old, "/var/lib/postgresql/data", "/var/lib/postgresql/15"),
                "static = 5432",
                "static = 5433\nto = 5432");

        TrialResult result = release(cluster, old, next, "release");

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(ids(result.disturbances().get(0))).contains("writes-lost", "changed-port", "phases");
    }

    @Test
    void aRemovedServiceFailsAndADelayHelpsOnlyOnceItRuns(Cluster cluster) {
        TestingShop shop = TestingShop.job("shop", 2).inGroup("update {\nmax_parallel = 2\n}");
        JobFile next = changed(shop.file(), "driver = \"raw_exec\"", "driver = \"raw_exec\"\nmeta { version = 2 }");
        JobFile old = changed(
                shop.inGroup(
                                "service {\nname = \"legacy\"\nport = \"http\"\ncheck {\ntype = \"tcp\"\ninterval = \"1s\"\ntimeout = \"1s\"\n}\n}")
                        .file(),
                "shutdown_delay = \"2s\"",
                "");

        TrialResult result = release(cluster, old, next, "release");

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("removed-service"))
                .singleElement()
                .asString()
                .contains("legacy");
        assertThat(ids(result.disturbances().get(0))).contains("stopped-without-delay");
        assertThat(ids(result.disturbances().get(1))).doesNotContain("removed-service", "stopped-without-delay");
    }

    @Test
    void theOldVersionComesBackAfterANewOneThatDoesNotStart(Cluster cluster) {
        JobFile old = job("gunicorn-sound");

        TrialResult result =
                release(cluster, old, changed(old, PORTS, PORTS + "\nentrypoint = [\"/missing\"]"), "release");

        assertThat(result.disturbances())
                .map(JobTried::verdict)
                .as(result.reason())
                .containsExactly(Verdict.FAILED, Verdict.PASSED);
        assertThat(ids(result.disturbances().get(0))).contains("stuck-update");
    }

    @Test
    void anOldVersionThatDoesNotStartIsWrongInput(Cluster cluster) {
        JobFile next = job("gunicorn-sound");
        JobFile old = changed(next, PORTS, PORTS + "\nentrypoint = [\"/missing\"]");

        assertThatThrownBy(() -> release(cluster, old, next, "release"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("--from", "/missing");
    }
}
