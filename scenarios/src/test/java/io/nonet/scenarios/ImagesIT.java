package io.nonet.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.docker.LocalImage;
import io.nonet.jobs.internal.image.ClusterImages;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.StartWatch;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Images of this host's engine reach a cluster that has no way to a registry. {@code hosts/newcomer} has registries. */
class ImagesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Makes an image whose command prints a word. */
    private static final String BUILD = """
            docker exec "$1" sh -c 'cd "$(mktemp -d)" && cp -L --parents /usr/bin/echo $(ldd /usr/bin/echo | grep -o "/lib[^ ]*") . && tar c .' \
                | docker import --change "CMD [\\"/usr/bin/echo\\", \\"$3\\"]" --change "LABEL nonet.test=$2" - "$2"
            """;

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder().layout(Layout.SINGLE).offline(true).build())
            .build();

    /** docker-java refuses such a name. */
    private final String image = "index.docker.io/nonet/test__image--" + UUID.randomUUID();

    @AfterEach
    void removeImages() throws IOException, InterruptedException {
        shell("docker image prune --all --force --filter label=nonet.test=\"$1\"", image);
    }

    @Test
    void aClientGetsAnImageAgainOnlyOnceItWasRebuilt(Cluster cluster) throws IOException, InterruptedException {
        ClusterImages clients = ClusterImages.of(cluster);
        assertThat(LocalImage.find(image)).isEmpty();

        build(cluster, "first");
        assertThat(clients.provide(ClusterImages.name(image))).isTrue();
        assertThat(clients.provide(ClusterImages.name(image))).isFalse();
        assertThat(printedBy(cluster)).isEqualTo("first");

        build(cluster, "second");
        assertThat(clients.provide(ClusterImages.name(image))).isTrue();
        assertThat(printedBy(cluster)).isEqualTo("second");
    }

    @Test
    void aJobRunsWithTheLatestImageWhoseNameHasVariables(Cluster cluster) throws IOException, InterruptedException {
        build(cluster, "done");
        String name = "${NOMAD_META_image}:${attr.kernel.name}";
        shell("docker tag \"$1\" \"$1:linux\"", image);

        for (String reference : List.of(image, name)) {
            RunningJob job = RunningJob.run(
                    cluster, PlannedJob.plan(cluster, job(reference, "")).spec());

            Polling.await("the end of the task", LIMIT)
                    .until(
                            job::allocations,
                            all -> !all.isEmpty() && all.stream().allMatch(Allocation::isEnded));
            assertThat(job.allocations()).extracting(Allocation::clientStatus).containsOnly("complete");
        }
    }

    @Test
    void aPullThatFailsOnAClientIsNotTheJobsFailure(Cluster cluster) {
        JobFile file = job("${FROM_TEMPLATE}", """
                template {
                  data        = "FROM_TEMPLATE=127.0.0.1:1/shop:1"
                  destination = "local/env"
                  env         = true
                }
                """);
        StartWatch watch = new StartWatch(
                RunningJob.run(cluster, PlannedJob.plan(cluster, file).spec()), words -> {});

        assertThatThrownBy(() -> Polling.await("a failed pull", LIMIT).until(() -> {
                    watch.look();
                    return false;
                }))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("127.0.0.1:1/shop:1", "nonet image load");
    }

    private JobFile job(String reference, String more) {
        return new JobFile("echo.nomad", """
                job "echo-%s" {
                  type        = "batch"
                  datacenters = ["dc1"]
                  meta { image = "%s" }
                  task "echo" {
                    driver = "docker"
                    config { image = "%s" }
                    %s
                  }
                }
                """.formatted(UUID.randomUUID(), image, reference, more));
    }

    private void build(Cluster cluster, String word) throws IOException, InterruptedException {
        shell(BUILD, cluster.name() + "-node-0", image, word);
    }

    private String printedBy(Cluster cluster) {
        return cluster.machine("node-0")
                .run(LIMIT, "cannot run the image", List.of("docker", "run", "--rm", "--network=none", image))
                .strip();
    }

    private static void shell(String script, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder("sh", "-c", script, "sh").redirectErrorStream(true);
        command.command().addAll(List.of(arguments));
        Process process = command.start();
        byte[] printed = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).as(() -> new String(printed, UTF_8)).isZero();
    }
}
