package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.Release;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.run.BaselineRun;
import io.nonet.trial.internal.run.TestingBaseline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Trials on a build of Nomad that was never tested. */
@Tag("trial")
class ControlIT {
    private static final String NGINX = "/usr/sbin/nginx";

    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(untested()).build();

    private static Topology untested() {
        DockerProvisioner docker = DockerProvisioner.connect();
        try {
            Path folder = Files.createDirectories(Path.of("target", "own-nomad"));
            docker.prepare(Topology.nineNodes(), line -> {});
            docker.copyFromImage(
                    Versions.DEFAULT, "/opt/nomad/" + Versions.DEFAULT.nomad() + "/nomad", folder.resolve("nomad"));
            return SmallTopology.WITH_TWO_CLIENTS.withVersions(
                    docker.prepare(folder, Optional.empty(), Optional.empty(), line -> {}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aBrokenJobFailsOnceASoundOneHasSurvived(Cluster cluster) {
        TrialResult result =
                Trial.of(job("api", 1).file()).against(ROLLING_UPDATE).run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("control-passed")).hasSize(1);
        assertThat(cluster.timeline().snapshot().values(JobTried.class)).isEqualTo(result.disturbances());
    }

    @Test
    void theDisturbancesThatAFileCallsForHaveTheirControl(RunningCluster cluster) {
        RunningJob job = RunningJob.run(
                cluster,
                JobParser.of(job("api", 1).file())
                        .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        List<Disturbance> calledFor = List.of(
                Disturbance.HUNG_TASK, Disturbance.CRASHING_TASK, Disturbance.CHANGED_KEY, Disturbance.LOST_ARTIFACTS);
        String versions = Release.untested(cluster.topology()).orElseThrow();

        BaselineRun control = TestingBaseline.run(List.of(job), versions, calledFor);

        assertThat(calledFor)
                .map(one -> control.judge(failureIn(one)))
                .allSatisfy(judged ->
                        assertThat(judged.verdict()).as(judged.reason()).isEqualTo(Verdict.FAILED));
        assertThat(calledFor).allMatch(one -> DisturbanceActions.of(one).hasControl());
        assertThat(cluster.timeline().snapshot().values(Step.class))
                .filteredOn(step -> step.description().startsWith("baseline run: "))
                .hasSizeGreaterThanOrEqualTo(calledFor.size());
    }

    @Test
    void aJobIsNotBlamedOnClientsThatCannotStartASoundOneEither(RunningCluster cluster) {
        cluster.topology()
                .nomadClients()
                .forEach(client -> move(cluster.machines().of(client), NGINX, NGINX + ".away"));
        try {
            TrialResult result = Trial.of(ShippedJobFiles.read("web"))
                    .against(ROLLING_UPDATE)
                    .run(cluster);

            assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
            assertThat(result.reason()).contains("nonet-sound-raw-exec does not start", "web does not start");
        } finally {
            cluster.topology()
                    .nomadClients()
                    .forEach(client -> move(cluster.machines().of(client), NGINX + ".away", NGINX));
        }
    }

    @Test
    void aFileForANewerNomadIsToldSo(Cluster cluster) {
        Trial trial = Trial.of(
                job("api", 2).inGroup("disconnect {\nlost_after = \"1h\"\n}").file());

        assertThatThrownBy(() -> trial.run(cluster))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("disconnect in group", "--nomad 1.8");
    }

    @Test
    void theWarningsOfThePlanAreShown(RunningCluster cluster) {
        new JobPreparation(cluster)
                .prepare(job("api", 2).inGroup("update {\nmax_parallel = 9\n}").file());

        assertThat(cluster.timeline().snapshot().values(Step.class))
                .filteredOn(Step::isWarning)
                .anyMatch(warning -> warning.description().contains("max parallel count is greater"));
    }

    private static void move(Machine client, String from, String to) {
        client.run(Duration.ofSeconds(10), "cannot move " + from, List.of("mv", from, to));
    }

    private static JobTried failureIn(Disturbance disturbance) {
        var details = new JobTried.Details("api", "api.nomad", List.of(), List.of(), List.of(), List.of());
        return new JobTried(
                disturbance.label(),
                Verdict.FAILED,
                "It has failed.",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(details));
    }
}
