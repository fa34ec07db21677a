package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.operator.Operator;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The certificate of a client expires. Its open connections go on, so nothing fails but new ones. It then gets a new certificate, and Nomad
 * must be restarted: a reload does not change the one that it shows Consul (hashicorp/nomad#17297).
 */
@NonetTest(fresh = true)
@Scenario(
        name = "certificate-expiry",
        summary = "Drill: a node's certificate expires, and is renewed.",
        typicalSeconds = 45)
record CertificateExpiryScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GOAL = "a new job on the node gets healthy";
    /** Long enough for Nomad to restart with it on a busy machine. */
    private static final Duration LIFETIME = Duration.ofSeconds(20);

    @Test
    @DisplayName("an expired certificate is renewed, and Nomad restarted")
    void theCertificateIsRenewed() {
        try (Drill drill = new Drill(cluster, story)) {
            RunningJob job = expireAndRenew(drill, CertificateRotation.Nomad.RESTART);
            drill.reached(GOAL, () -> assertThat(job.healthy()).hasSize(1));
            drill.finish(Drill.Loss.NOTHING);
        }
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: Nomad is only reloaded")
    void nomadIsOnlyReloaded() {
        try (Drill drill = new Drill(cluster, story)) {
            RunningJob job = expireAndRenew(drill, CertificateRotation.Nomad.RELOAD);
            drill.missed(
                    GOAL,
                    () -> assertThat(job.healthy()).hasSize(1),
                    node(),
                    Service.NOMAD,
                    "consul.*tls: (bad|expired) certificate|still unable to update services in Consul");
        }
    }

    /** Returns a job that was submitted afterwards. */
    private RunningJob expireAndRenew(Drill drill, CertificateRotation.Nomad how) {
        Operator operator = operator().withoutWaiting();
        step(
                "give " + node().name() + " a certificate for " + LIFETIME.toSeconds() + " s",
                () -> operator.rotateCertificates(LIFETIME, CertificateRotation.Nomad.RESTART, node().name()));
        premise(
                "its certificate has expired",
                await("a refusal", LIFETIME.plus(SOON)).pollInterval(Duration.ofSeconds(1)),
                () -> assertThat(cluster.machines()
                                .of(node())
                                .exec(SOON, List.of("consul", "members"))
                                .stderr())
                        .contains("certificate has expired"));
        operator.rotateCertificates(how, node().name());
        // Nomad may keep its connection to Consul for days. This ends it.
        cluster.restarts().restart(cluster.systems().consul(), node());
        return drill.runOn(node());
    }

    private NodeSpec node() {
        return clients().get(2);
    }
}
