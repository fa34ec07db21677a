package io.nonet.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.HostImages;
import io.nonet.docker.internal.ImageStore;
import io.nonet.docker.internal.ImageTransfer;
import io.nonet.docker.internal.StoreVolume;
import io.nonet.jobs.internal.image.ClusterImages;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.jobs.internal.running.StartWatch;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Images of this host's engine reach a cluster that has no way to a registry. {@code dev/hosts/newcomer} has registries. */
class ImagesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Makes an image whose command prints a word. */
    private static final String BUILD = """
            docker exec "$1" sh -c 'cd "$(mktemp -d)" && cp -L --parents /usr/bin/echo $(ldd /usr/bin/echo | grep -o "/lib[^ ]*") . && tar c .' \
                | docker import --change "CMD [\\"/usr/bin/echo\\", \\"$3\\"]" --change "LABEL nonet.test=$2" - "$2"
            """;

    /** Makes an image with a deleted file, a replaced folder and one layer twice. Its top layer is in no other image. */
    private static final String BUILD_LAYERS = """
            set -e
            folder=$(mktemp -d) && cd "$folder" && mkdir base
            docker exec "$1" sh -c 'cd "$(mktemp -d)" && for program in sh cat ls rm mkdir; do
                cp -L --parents /usr/bin/$program $(ldd /usr/bin/$program | grep -o "/lib[^ ]*") .; done && tar c .' | tar x -C base
            echo same >same
            cat >Dockerfile <<EOF
            FROM scratch
            LABEL nonet.test=$2
            COPY base /
            SHELL ["/usr/bin/sh", "-c"]
            RUN mkdir -p /data/folder && echo kept >/data/kept && : >/data/gone && : >/data/folder/old
            COPY same /
            COPY same /
            RUN rm -r /data/gone /data/folder && mkdir /data/folder && : >/data/folder/new && echo $2 >/data/own
            CMD echo \\$(cd /data && ls . folder && cat kept /same)
            EOF
            docker build --quiet --force-rm --network none --tag "$2" .
            rm -rf "$folder"
            """;

    private static final String LAYERED = ".: folder kept own folder: new kept same";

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
    void aClientGetsAnImageAgainOnlyOnceItWasRebuilt(RunningCluster cluster) throws IOException, InterruptedException {
        ClusterImages clients = ClusterImages.of(cluster, cluster.machines());

        build(cluster, "first");
        assertThat(clients.provide(ClusterImages.name(image))).isTrue();
        assertThat(clients.provide(ClusterImages.name(image))).isFalse();
        assertThat(printedBy(cluster)).isEqualTo("first");

        build(cluster, "second");
        assertThat(clients.provide(ClusterImages.name(image))).isTrue();
        assertThat(printedBy(cluster)).isEqualTo("second");
    }

    @Test
    void aClientRunsTheStoresLayersAndCannotChangeThem(RunningCluster cluster)
            throws IOException, InterruptedException {
        Machine client = cluster.machines().of("node-0");
        buildLayers(cluster);
        assertThat(ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image)))
                .isTrue();
        String top = topLayer(client);

        assertThat(top).startsWith("/var/lib/nonet-store/");
        assertThat(printedBy(cluster)).isEqualTo(LAYERED);
        run(client, "docker run --rm --network=none \"$0\" sh -c 'echo changed >/data/kept'");
        assertThat(client.exec(LIMIT, List.of("touch", top + "/more")).succeeded())
                .isFalse();
        assertThat(printedBy(cluster)).isEqualTo(LAYERED);

        run(client, "docker rmi \"$0\" \"$0:copy\"");
        ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image));
        assertThat(printedBy(cluster)).isEqualTo(LAYERED);
    }

    @Test
    void aClientSeesNoImageOfAnotherProject(RunningCluster cluster, @TempDir Path otherProject)
            throws IOException, InterruptedException {
        buildLayers(cluster);
        List<String> search = List.of("grep", "-rlF", "--include=name", image, "/var/lib/nonet-store");
        Machine client = cluster.machines().of("node-0");

        try (HostImages host = HostImages.open()) {
            ImageStore.reserve(
                    otherProject,
                    host,
                    List.of(host.find(ClusterImages.name(image)).orElseThrow()),
                    () -> {
                        assertThat(isInUse()).isTrue();
                        assertThat(client.exec(LIMIT, search).stdout()).isEmpty();
                    });
        }

        ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image));
        assertThat(client.exec(LIMIT, search).stdout()).isNotEmpty();
    }

    @Test
    void aClientThatIsOffKeepsItsImage(RunningCluster cluster) throws IOException, InterruptedException {
        Machine client = cluster.machines().of("node-0");
        buildLayers(cluster);
        ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image));

        client.powerOff();
        try {
            assertThat(ImageStore.empty(false))
                    .filteredOn(stored -> stored.name().startsWith(image))
                    .map(ImageStore.Stored::state)
                    .containsExactly(ImageStore.State.USED);
        } finally {
            client.powerOn();
        }

        cluster.readiness().check().recover(Polling.READY_AGAIN);
        assertThat(printedBy(cluster)).isEqualTo(LAYERED);
    }

    @Test
    void anImageThatIsUnpackedAheadIsInUseUntilItIsReleased(RunningCluster cluster)
            throws IOException, InterruptedException {
        buildLayers(cluster);

        try (HostImages host = HostImages.open()) {
            ImageStore.reserve(
                    cluster.directory().path().resolve("../.."),
                    host,
                    List.of(host.find(ClusterImages.name(image)).orElseThrow()),
                    () -> assertThat(isInUse()).isTrue());
        }

        assertThat(isInUse()).isFalse();
    }

    private boolean isInUse() {
        return ImageStore.list().stream()
                .anyMatch(stored -> stored.name().startsWith(image) && stored.state() == ImageStore.State.USED);
    }

    @Test
    void aDamagedLayerIsUnpackedAgain(RunningCluster cluster) throws IOException, InterruptedException {
        Machine client = cluster.machines().of("node-0");
        buildLayers(cluster);
        ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image));
        shell(
                "docker run --rm --network=none --volume \"$1:/var/lib/nonet-store\" --entrypoint rm"
                        + " \"$(docker inspect --format '{{.Image}}' \"$2\")\" \"$3/data/own\"",
                StoreVolume.mountedBy(client).orElseThrow().name(),
                cluster.name() + "-node-0",
                topLayer(client));
        run(client, "docker rmi \"$0\" \"$0:copy\"");

        ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image));

        assertThat(printedBy(cluster)).isEqualTo(LAYERED);
    }

    @Test
    void severalCommandsAtOnceReadAnImageOnce(RunningCluster cluster) throws IOException, InterruptedException {
        buildLayers(cluster);
        Set<Integer> readers = ConcurrentHashMap.newKeySet();

        Parallel.forEach(List.of(1, 2, 3), command -> {
            try (HostImages host = HostImages.open()) {
                ImageStore.provide(
                        host,
                        host.find(ClusterImages.name(image)).orElseThrow(),
                        List.of(cluster.machines().of("node-0")),
                        words -> {
                            if (words.endsWith("MB sent")) {
                                readers.add(command);
                            }
                        });
            }
        });

        assertThat(readers).hasSize(1);
        ClusterImages.of(cluster, cluster.machines()).provide(ClusterImages.name(image));
        assertThat(printedBy(cluster)).isEqualTo(LAYERED);
    }

    /** As droplets get it. */
    @Test
    void aCopyHasTheSameFiles(RunningCluster cluster) throws IOException, InterruptedException {
        Machine client = cluster.machines().of("node-0");
        buildLayers(cluster);

        try (HostImages host = HostImages.open()) {
            HostImages.Image built = host.find(ClusterImages.name(image)).orElseThrow();
            new ImageTransfer(host, built, List.of(image + ":latest")).copyTo(List.of(client), words -> {});
        }

        assertThat(topLayer(client)).startsWith("/var/lib/docker/");
        assertThat(printedBy(cluster)).isEqualTo(LAYERED);
    }

    @Test
    void aJobRunsWithTheLatestImageWhoseNameHasVariables(RunningCluster cluster)
            throws IOException, InterruptedException {
        build(cluster, "done");
        String name = "${NOMAD_META_image}:${attr.kernel.name}";
        shell("docker tag \"$1\" \"$1:linux\"", image);

        for (String reference : List.of(image, name)) {
            RunningJob job = RunningJob.run(
                    cluster,
                    new JobPreparation(cluster).prepare(job(reference, "")).spec());

            Polling.await("the end of the task", LIMIT)
                    .until(
                            job::allocations,
                            all -> !all.isEmpty() && all.stream().allMatch(Allocation::isEnded));
            assertThat(job.allocations()).extracting(Allocation::clientStatus).containsOnly("complete");
        }
    }

    @Test
    void aPullThatFailsOnAClientIsNotTheJobsFailure(RunningCluster cluster) {
        JobFile file = job("${FROM_TEMPLATE}", """
                template {
                  data        = "FROM_TEMPLATE=127.0.0.1:1/shop:1"
                  destination = "local/env"
                  env         = true
                }
                """);
        StartWatch watch = new StartWatch(
                RunningJob.run(
                        cluster, new JobPreparation(cluster).prepare(file).spec()),
                words -> {});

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

    private void buildLayers(Cluster cluster) throws IOException, InterruptedException {
        shell(BUILD_LAYERS, cluster.name() + "-node-0", image);
    }

    private String topLayer(Machine client) {
        return run(client, "realpath \"$(docker image inspect --format '{{.GraphDriver.Data.UpperDir}}' \"$0\")\"");
    }

    /** The image is {@code $0}. */
    private String run(Machine client, String script) {
        return client.run(LIMIT, "cannot run " + script, List.of("sh", "-c", script, image))
                .strip();
    }

    private String printedBy(RunningCluster cluster) {
        return cluster.machines()
                .of("node-0")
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
