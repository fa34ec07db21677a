package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.ApiUnreachableException;
import io.nonet.client.HttpApi;
import io.nonet.client.MutualTls;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.procedures.internal.CertificateRenewal;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.internal.Authority;
import io.nonet.topology.pki.internal.ClusterSecrets;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The certificate authority is replaced in three rounds: all trust both, all get new certificates, and all drop the old one. */
@NonetTest(fresh = true)
@Scenario(name = "ca-rotation", summary = "Drill: the CA is replaced, and no request fails.", typicalSeconds = 80)
record CaRotationScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("the CA is replaced without an outage")
    void theAuthorityIsReplaced() {
        try (Drill drill = new Drill(cluster, story)) {
            Access old = cluster.directory().read();
            Set<String> allocations = drill.web.runningIds();
            operator().rotateCa();
            MutualTls ofOld =
                    MutualTls.client(old.operator(), cluster.directory().read().caCertificatePem());
            drill.reached("no agent accepts a certificate of the old CA", () -> {
                for (AgentSystem system : cluster.systems().all()) {
                    assertThat(system.agents()).allSatisfy(node -> {
                        assertThat(system.answers(node))
                                .as("%s answers the operator", node.name())
                                .isTrue();
                        assertThatThrownBy(() -> HttpApi.at(system.url(node), ofOld)
                                        .get("/v1/agent/members")
                                        .send())
                                .isInstanceOf(ApiUnreachableException.class);
                    });
                }
            });
            RunningJob job = drill.runOn(clients().get(2));
            drill.reached(
                    "a new job gets healthy", () -> assertThat(job.healthy()).hasSize(1));
            drill.finish(Drill.Loss.NOTHING);
            check(
                    "the same tasks still run",
                    () -> assertThat(drill.web.runningIds()).isEqualTo(allocations));
        }
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: a node gets its new certificate before the others trust the new CA")
    void nobodyTrustsTheNewAuthority() {
        try (Drill drill = new Drill(cluster, story)) {
            NodeSpec node = clients().get(2);
            Instant now = cluster.timeline().instant();
            Authority next = CertificateRenewal.on(cluster).newAuthority(ClusterSecrets.DEFAULT_LIFETIME);
            Identity identity = next.issue(
                    cluster.topology(),
                    node,
                    cluster.machines().of(node).address(),
                    now,
                    ClusterSecrets.DEFAULT_LIFETIME);
            NodeShell shell = cluster.shell(node);
            shell.write(NodeFiles.CA_FILE, next.certificatePem());
            shell.write(NodeFiles.CERTIFICATE_FILE, identity.certificatePem());
            shell.write(NodeFiles.KEY_FILE, identity.privateKeyPem());
            shell.run("sv -w 30 restart /etc/service/consul /etc/service/nomad");
            RunningJob job = drill.runOn(node);
            drill.missed(
                    "a new job gets healthy",
                    () -> assertThat(job.healthy()).hasSize(1),
                    node,
                    Service.NOMAD,
                    "signed by unknown authority");
        }
    }
}
