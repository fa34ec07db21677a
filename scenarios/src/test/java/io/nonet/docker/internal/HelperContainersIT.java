package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.image.internal.BuildProgress;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Program;
import io.nonet.image.internal.Trust;
import io.nonet.junit.NonetTest;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectContainerResponse;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;

/** The containers that are no nodes: those beside a cluster, and those that build an image. */
@NonetTest(layout = "single", noNomad = true)
class HelperContainersIT {
    private final Engine engine = Engine.connect();
    private final DockerClient docker = engine.docker;

    @Test
    void eachIsRyuksToRemoveAndMaySignalItsProcesses(RunningCluster cluster) throws IOException {
        try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = SideContainer.start(
                        cluster,
                        cluster.provisioner(),
                        cluster.machines(),
                        "side",
                        List.of(),
                        List.of("sleep", "600"));
                var _ = LoneMachine.start(engine, Versions.DEFAULT)) {
            cluster.expose("own", own.getLocalPort(), 80);

            List<InspectContainerResponse> helpers = docker
                    .listContainersCmd()
                    .withLabelFilter(
                            Map.of(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL, DockerClientFactory.SESSION_ID))
                    .exec()
                    .stream()
                    .filter(container -> !container.getLabels().containsKey(Labels.RUN))
                    .map(container ->
                            docker.inspectContainerCmd(container.getId()).exec())
                    .toList();

            assertThat(helpers)
                    .hasSizeGreaterThanOrEqualTo(3)
                    .allSatisfy(helper ->
                            assertThat(helper.getHostConfig().getSecurityOpts()).contains(Unconfined.WITHOUT_APPARMOR));
        }
    }

    @Test
    void severalThatAskForAnImageBuildItOnce() {
        String name = "nonet-test/once:" + UUID.randomUUID();
        byte[] dockerfile = ("ARG BASE\nFROM ${BASE}\nRUN echo " + name + " >/built\n").getBytes(UTF_8);
        ImageRecipe recipe = new ImageRecipe(
                name, "1", Optional.of(ImageRecipe.machine()), Map.of(), Map.of("Dockerfile", dockerfile), Map.of());
        List<String> said = new CopyOnWriteArrayList<>();
        try {
            Parallel.forEach(List.of(1, 2, 3), _ -> maker(said::add).provide(recipe));

            assertThat(said).filteredOn(line -> line.endsWith("is ready")).hasSize(1);
            assertThat(maker(said::add).has(recipe)).isTrue();
        } finally {
            Removal.ifPresent(() -> docker.removeImageCmd(name).exec());
        }
    }

    @Test
    void aBuildThatWasKilledBeforeItStartedItsLockKeepsNoOtherWaiting() {
        ImageRecipe recipe = ImageRecipe.vault(new Program("vault", "0.0.1-" + UUID.randomUUID()));
        String tool = MachineImage.name(Versions.DEFAULT);
        try (var _ = BuildLock.create(docker, BuildLock.nameFor(recipe), tool)) {
            var taken = CompletableFuture.runAsync(
                    () -> BuildLock.take(docker, recipe, tool, new BuildProgress(_ -> {}))
                            .close(),
                    Thread::startVirtualThread);

            assertThat(taken).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    private ImageMaker maker(Consumer<String> lines) {
        return new ImageMaker(
                engine, Map.of("NONET_CACHE", CacheFolder.of(System.getenv()).toString()), Trust.builtIn(), lines);
    }
}
