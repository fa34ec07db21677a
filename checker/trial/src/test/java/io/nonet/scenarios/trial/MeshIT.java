package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.junit.NonetTest;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.MeshNeeds;
import io.nonet.topology.Driver;
import io.nonet.trial.internal.run.KnownGoodJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials through real sidecars and gateways. With ACLs, so that the mesh denies what no intention allows. */
@NonetTest(connect = true, acl = true)
@Tag("trial")
class MeshIT {
    private static final MeshNeeds ALLOWED = MeshNeeds.NONE.withIntention("front:api");

    /** The service listens only on loopback, so no other request would reach it. */
    @Test
    void requestsGoThroughSidecarsWhichAreKilledToo(Cluster cluster) {
        TrialResult result = Trial.of(mesh(ALLOWED, text -> text.replace("\"15s\"", "\"1s\"")))
                .service("api")
                .request("api GET /")
                .against(Disturbance.KILLED_TASK)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.disturbances().get(0).reason()).contains("task nginx", "task connect-proxy-api");
        assertThat(result.disturbances().get(0).failedRequests().orElseThrow()).isPositive();
    }

    @Test
    void aHealthyJobWhoseCallsAreDeniedDoesNotPass(Cluster cluster) {
        TrialResult result =
                Trial.of(mesh(MeshNeeds.NONE, text -> text)).against(List.of()).run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.reason()).contains("--intention front:api");
    }

    @Test
    void aHealthyJobWhoseSidecarsLeadNowhereDoesNotPass(Cluster cluster) {
        TrialResult result = Trial.of(mesh(ALLOWED, text -> text.replace("proxy {", "proxy {\nlocal_service_port = 1")))
                .against(List.of())
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.reason()).contains("request to service api");
    }

    @Test
    void gatewaysCarryRequests(RunningCluster cluster, @TempDir Path folder) throws IOException {
        // In the order of their names, Consul would refuse the first.
        MeshNeeds needs = ALLOWED.withEntry(Files.writeString(folder.resolve("a.hcl"), """
                Kind = "service-intentions"
                Name = "api"
                Sources = [{ Name = "entrance", Permissions = [{ Action = "allow", HTTP { PathPrefix = "/open" } }] }]
                """))
                .withEntry(Files.writeString(folder.resolve("b.json"), """
                {"Kind": "service-defaults", "Name": "api", "Protocol": "http"}"""));

        TrialResult result = Trial.of(
                        mesh(needs, text -> text),
                        ShippedJobFiles.read("gateways"),
                        KnownGoodJob.of(Driver.RAW_EXEC).prepare(cluster, cluster.machines()))
                .request("entrance GET /open")
                .against(Disturbance.LOST_NOMAD_LEADER)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.disturbances())
                .flatExtracting(one -> one.details().orElseThrow().asked())
                .anyMatch(asked -> asked.endsWith("service entrance"))
                .anyMatch(asked -> asked.endsWith("service exit"));
    }

    private static JobFile mesh(MeshNeeds needs, UnaryOperator<String> change) {
        return new JobFile(
                        "mesh.nomad", change.apply(ShippedJobFiles.read("mesh").hcl()))
                .withNeeds(JobNeeds.NONE.withMesh(needs));
    }
}
