package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.fake.ContainerDroplets;
import io.nonet.digitalocean.fake.Distance;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.RunningReapers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Set;

/** A fake DigitalOcean whose droplets are containers, and in which others have resources, too. */
final class TestingCloud implements AutoCloseable {
    final FakeDigitalOcean fake;
    final TestingCommands nonet;

    private final Path folder;
    private final ContainerDroplets hardware;
    private final Set<String> foreign;

    TestingCloud(String name, Path folder) {
        this(name, folder, Distance.NONE);
    }

    TestingCloud(String name, Path folder, Distance distance) {
        this.folder = folder;
        sharePackedPrograms(folder);
        Clock clock = Clock.systemUTC();
        hardware = ContainerDroplets.start(name + "-" + ProcessHandle.current().pid(), clock);
        hardware.setDistance(distance);
        fake = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), hardware, 0);
        fake.addForeignResources();
        foreign = fake.everything();
        nonet = new TestingCommands(
                folder,
                fake.uri(),
                FakeDigitalOcean.TOKEN,
                Map.of("NONET_OPERATOR", hardware.operatorAddress(), "NONET_DROPLET_BINARIES", "upload"));
    }

    /** Packing takes half a minute. The rest of the cache stays the test's own, since it has the budgets. */
    private static void sharePackedPrograms(Path folder) {
        try {
            Files.createSymbolicLink(
                    Files.createDirectories(folder.resolve("cache/nonet")).resolve("droplets"),
                    Files.createDirectories(Path.of("target/droplet-programs").toAbsolutePath()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void assertNothingLeft() {
        assertThat(fake.everything()).isEqualTo(foreign);
        assertThat(RunningReapers.in(folder)).as("reapers").isEmpty();
    }

    void assertSomethingLeft() {
        assertThat(fake.everything()).isNotEqualTo(foreign);
    }

    @Override
    public void close() {
        RunningReapers.in(folder).forEach(ProcessHandle::destroyForcibly);
        try (hardware) {
            fake.close();
        }
    }
}
