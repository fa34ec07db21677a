package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.AdviceProof.prove;
import static io.nonet.scenarios.trial.MistakenJob.FORMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.trial.MistakenJob.Mistake;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What Nomad does, and leaves undone, for a task that hangs, keeps failing, or lacks what it needs to start. */
@Tag("trial")
class RestartsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void aTaskThatHangsIsRestartedByACheckRestart(RunningCluster cluster) {
        prove(cluster, Mistake.NO_CHECK_RESTART.in(FORMS.subList(0, 2)), trial -> trial.against(Disturbance.HUNG_TASK));
    }

    @Test
    void aTaskThatKeepsFailingIsNotGivenUp(RunningCluster cluster) {
        prove(
                cluster,
                Stream.concat(
                        Mistake.FEW_REPLACEMENTS.in(FORMS.subList(2, 3)),
                        Mistake.FAILS_FOR_GOOD.in(FORMS.subList(4, 5))),
                trial -> trial.against(Disturbance.CRASHING_TASK));
    }

    @Test
    void aRestartOfTheAgentRendersATemplateAgainAndNomadsAbsenceEndsIt(Cluster cluster) {
        TrialResult result = Trial.of(inTask("""
                        template {
                          destination = "local/peers"
                          data        = "{{ timestamp }} {{ len (nomadVarList \\"nomad/jobs\\") }}"
                          splay       = "0s"
                        }"""))
                .against(Disturbance.RESTARTED_AGENT, Disturbance.LOST_NOMAD)
                .run(cluster);

        assertThat(result.disturbances()).as(result.reason()).hasSize(2);
        assertThat(RealServers.ids(result.disturbances().get(0))).contains("failed-requests", "template-restart");
        assertThat(RealServers.ids(result.disturbances().get(1))).contains("template-gave-up", "limited-retries");
    }

    @Test
    void noInstanceStartsWithoutTheServerOfItsArtifact(Cluster cluster) {
        JobFile files = RealServers.changed(
                sound("group-nomad-system-host"), "port \"http\" {}", "port \"http\" { static = 8099 }");
        RunningJob server = RunningJob.run(cluster, files);
        Polling.await("the server of the artifact", Polling.SOON)
                .until(() -> server.healthy().size() == 2);

        TrialResult result =
                Trial.of(inTask("""
                        artifact {
                          source = "http://${attr.unique.network.ip-address}:8099/empty.txt"
                        }""")).against(Disturbance.LOST_ARTIFACTS).run(cluster);

        result.requireSurvived();
        assertThat(result.findings("no-artifact")).hasSize(1);
    }

    @Test
    void aSystemJobIsNotBlamedForTheInstanceThatTheTrialHasStopped(Cluster cluster, @TempDir Path folder)
            throws IOException {
        JobFile job = RealServers.changed(
                        RealServers.changed(
                                sound("task-consul-system-host"),
                                "port \"http\" {}",
                                "port \"http\" { static = 8098 }"),
                        "restart {",
                        """
                        artifact { source = "http://localhost/page.txt" }
                        restart {
                          mode     = "delay"
                          interval = "15s"
                        """)
                .withArtifact("page", Files.writeString(folder.resolve("page.txt"), "page"));

        TrialResult result = Trial.of(job).against(Disturbance.LOST_ARTIFACTS).run(cluster);

        result.requireSurvived();
        assertThat(result.findings("no-artifact")).hasSize(1);
    }

    @Test
    void instancesAreStoppedWhenTheirClientsReconnectUnlessTheFileSaysOtherwise(Cluster cluster) {
        JobFile job = sound("group-consul-service-host");

        TrialResult result =
                Trial.of(job).against(Disturbance.DISCONNECTED_CLIENTS).run(cluster);

        assertThat(result.findings("stopped-on-reconnect")).as(result.reason()).hasSize(1);
        RealServers.again(cluster, RealServers.following(job, RealServers.advice(result, "max_client_disconnect")))
                .against(Disturbance.DISCONNECTED_CLIENTS)
                .run(cluster)
                .requireSurvived();
    }

    private static JobFile sound(String form) {
        return new MistakenJob(Mistake.NO_CHECK_RESTART, form).file();
    }

    private static JobFile inTask(String block) {
        return RealServers.changed(sound("group-consul-service-host"), "resources {", block + "\nresources {");
    }
}
