package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.SideContainer;
import io.nonet.jobs.internal.steps.Nginx;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.config.internal.MachineFile;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A task downloads its program from a server beside the cluster, and runs it only if its checksum is the one in the job file. */
@NonetTest
@Scenario(
        name = "artifacts",
        summary = "A task downloads an artifact and runs it only if the checksum matches.",
        requires = Capability.CONTAINERS_BESIDE,
        typicalSeconds = 15)
record ArtifactsScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GROUP = "script";
    private static final int PORT = 8080;
    /** The newest lines of the client's log, which say why a task has just failed. */
    private static final int LINES = 200;

    @Test
    @DisplayName("a task runs the artifact that it downloaded")
    void aTaskRunsWhatItFetched() {
        try (var server = serve("echo as it was published\n")) {
            RunningJob job = runToEnd(server);
            check(
                    "the task ran the downloaded script",
                    () -> assertThat(Task.of(job, GROUP).output()).containsExactly("as it was published"));
            check(
                    "the task succeeded",
                    () -> assertThat(Task.of(job, GROUP).exitCode()).isEqualTo("0"));
        }
    }

    @Test
    @DisplayName("a task does not run an artifact with the wrong checksum")
    void aTaskDoesNotRunWhatIsNotAsItWasPublished() {
        try (var server = serve("echo tampered with\n")) {
            RunningJob job = runToEnd(server);
            Task task = Task.of(job, GROUP);
            check(
                    "the task failed",
                    () -> assertThat(task.allocation().clientStatus()).isEqualTo("failed"));
            check(
                    "it failed because of the checksum",
                    () -> assertThat(reason(task)).contains("Checksums did not match"));
            check("the script was not started", () -> assertThat(task.events()).doesNotContain("Started"));
        }
    }

    /** Why the download failed. From Nomad 1.5 on the event no longer says why, only the client's log does. */
    private String reason(Task task) {
        Allocation allocation = task.allocation();
        String log = cluster.machines()
                .of(allocation.nodeName())
                .log(Service.NOMAD, LINES)
                .lines()
                .filter(line -> line.contains(allocation.id()))
                .collect(Collectors.joining("\n"));
        return task.lastDetails("Failed Artifact Download").get("download_error") + "\n" + log;
    }

    private SideContainer serve(String script) {
        return step(
                "start a web server that offers a script",
                () -> Nginx.start(
                        cluster,
                        cluster.provisioner(),
                        cluster.machines(),
                        "artifacts",
                        PORT,
                        "root /srv;",
                        List.of(new MachineFile("/srv/greet.sh", script, 0644))));
    }

    private RunningJob runToEnd(SideContainer server) {
        String url = "http://" + server.networkName() + ":" + PORT;
        RunningJob job = step(
                "run a job that downloads the script",
                () -> RunningJob.run(cluster, shipped("artifact").withMeta("server", url)));
        step(
                "wait until its task has ended",
                await("end of " + job.id(), SOON),
                () -> assertThat(Task.of(job, GROUP).state().state()).isEqualTo("dead"));
        return job;
    }
}
