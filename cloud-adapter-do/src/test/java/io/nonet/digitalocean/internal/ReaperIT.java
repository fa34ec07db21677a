package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.RunningReapers;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real reapers, which outlive the process that has launched their run. The droplets have no machines. */
@EnabledOnOs(OS.LINUX)
class ReaperIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    private Path project;
    private FakeDigitalOcean fake;
    private Set<String> foreign;

    /** Launches one droplet from its working directory, and ends with its input. Its argument is the lifetime. */
    static final class Launcher {
        public static void main(String[] arguments) throws IOException {
            Clock clock = Clock.systemUTC();
            Path project = Path.of("").toAbsolutePath();
            DigitalOcean account = DropletPlace.account(project, System.getenv(), clock);
            Topology topology = Topology.of(Layout.SINGLE);
            RunId run = RunId.begin(topology.name(), clock);
            Instant expires = run.started().plus(Duration.parse(arguments[0]));
            DropletProvisioner droplets = DropletProvisioner.launching(
                    account,
                    project,
                    account.check(new LaunchPlan(run, expires, topology, "sgp1", Map.of(), Optional.empty())),
                    OperatorAddress.parse("203.0.113.7"),
                    new MachineSetUp((machine, nodes) -> {}));
            droplets.reserve(topology, new Lease("run", Owner.current(), true, expires, project));
            System.in.readAllBytes();
            droplets.keep(topology.name());
            System.exit(0);
        }
    }

    @BeforeEach
    void start() throws IOException {
        project = Files.createDirectories(folder.resolve("my shop"));
        fake = FakeDigitalOcean.start(Clock.systemUTC(), FakeBehavior.brisk());
        fake.addForeignResources();
        foreign = fake.everything();
        environment.put("NONET_CACHE", folder.resolve("my: cache").toString());
        environment.put(ApiAccess.URL, fake.uri().toString());
        environment.put(ApiAccess.TOKEN, FakeDigitalOcean.TOKEN);
    }

    @AfterEach
    void stop() {
        RunningReapers.in(folder).forEach(ProcessHandle::destroyForcibly);
        fake.close();
    }

    @Test
    void removesTheDropletsOfAKilledProcessGroupEvenIfItsJarsAreDeleted() throws Exception {
        Process launcher = launch(Duration.ofHours(4));
        try {
            await().atMost(LIMIT).until(() -> fake.dropletsCreated() == 1);
            ProcessHandle reaper = RunningReapers.in(folder).get(0);
            assertThat(launcher.descendants()).doesNotContain(reaper);
            assertTokenIsNotShown(reaper);
            await().atMost(LIMIT).until(() -> hasOpened(reaper, "slf4j"));

            shell("rm -r \"$1\"/*/*/classes*/*.jar", folder.resolve("my: cache").toString());
            shell("kill -s KILL -- -$1", Long.toString(launcher.pid()));
        } finally {
            launcher.destroyForcibly();
        }

        awaitNothingLeft();
    }

    @Test
    void aKeptClusterOutlivesItsLauncherUntilItExpires() throws Exception {
        Instant start = Clock.systemUTC().instant();
        launchAndEnd(Duration.ofSeconds(40));

        awaitNothingLeft();
        assertThat(fake.served())
                .filteredOn(call -> call.method().equals("DELETE"))
                .allMatch(call -> call.at().isAfter(start.plusSeconds(39)));
    }

    @Test
    void aKilledReaperIsStartedAgainAndEndsWithTheRemovalOfItsRun() throws Exception {
        launchAndEnd(Duration.ofHours(4));
        RunningReapers.in(folder).forEach(ProcessHandle::destroyForcibly);
        await().until(() -> RunningReapers.in(folder).isEmpty());

        for (int command = 0; command < 2; command++) {
            new DropletPlace().catchUp(project, environment, Clock.systemUTC(), message -> {});
            await().until(() -> RunningReapers.in(folder).size() == 1);
        }
        DropletPlace.provisioner(project, environment, Clock.systemUTC()).destroy("nonet");

        assertThat(RunningReapers.in(folder)).isEmpty();
        awaitNothingLeft();
    }

    private Process launch(Duration lifetime) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        "setsid",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Launcher.class.getName(),
                        lifetime.toString())
                .directory(project.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        return builder.start();
    }

    /** Reads the output to its end, as a build does: the reaper must not keep it open. */
    private void launchAndEnd(Duration lifetime) throws Exception {
        Process launcher = launch(lifetime);
        launcher.getOutputStream().close();
        String output = new String(launcher.getInputStream().readAllBytes(), UTF_8);
        assertThat(launcher.waitFor()).as(output).isZero();
        assertThat(RunningReapers.in(folder)).hasSize(1);
    }

    private void assertTokenIsNotShown(ProcessHandle reaper) throws IOException {
        Path process = Path.of("/proc/" + reaper.pid());
        try (Stream<Path> files = Stream.concat(
                Stream.of(process.resolve("cmdline"), process.resolve("environ")),
                Files.walk(folder).filter(Files::isRegularFile))) {
            for (Path file : files.toList()) {
                assertThat(new String(Files.readAllBytes(file), ISO_8859_1).contains(FakeDigitalOcean.TOKEN))
                        .as("the token is in %s", file)
                        .isFalse();
            }
        }
    }

    private static boolean hasOpened(ProcessHandle process, String file) throws Exception {
        return shell("ls -l /proc/$1/fd || true", Long.toString(process.pid())).contains(file);
    }

    private static String shell(String script, String argument) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", script, "sh", argument)
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output;
    }

    private void awaitNothingLeft() {
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> RunningReapers.in(folder), List::isEmpty);
        assertThat(fake.everything()).isEqualTo(foreign);
        assertThat(project).isEmptyDirectory();
        assertThat(folder.resolve("my: cache/reapers")).isEmptyDirectory();
    }
}
