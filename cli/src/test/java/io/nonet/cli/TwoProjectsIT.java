package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.docker.internal.DockerProvisioner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two checkouts of one project on one engine. Each has the same default name, which no other test uses. */
class TwoProjectsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final String name = "two-" + UUID.randomUUID().toString().substring(0, 8);
    private final DockerProvisioner engine = DockerProvisioner.connect();
    private Path a;
    private Path b;

    @BeforeEach
    void createTwoProjects(@TempDir Path root) throws IOException {
        a = Files.createDirectory(root.toRealPath().resolve("a"));
        b = Files.createDirectory(root.toRealPath().resolve("b"));
        for (Path folder : List.of(a, b)) {
            Files.writeString(
                    folder.resolve("nonet.yaml"), "name: " + name + "\nlayout: single\ndrivers: [raw_exec]\n");
        }
    }

    @AfterEach
    void removeTheirClusters() {
        engine.list().stream()
                .filter(cluster -> cluster.name().startsWith(name))
                .forEach(cluster -> engine.destroy(cluster.name()));
    }

    @Test
    void eachReachesOnlyItsOwnCluster() throws Exception {
        TestingCommand first = TestingCommand.start(a, "up");
        TestingCommand.start(b, "up").requireExit(ExitCode.OK, LIMIT);
        first.requireExit(ExitCode.OK, LIMIT);
        nonet(a, ExitCode.OK, "exec node-0 -- consul kv put owner a");
        nonet(b, ExitCode.FAILED, "exec node-0 -- consul kv get owner");

        nonet(b, ExitCode.OK, "down");
        nonet(b, ExitCode.OK, "down");
        nonet(b, ExitCode.OK, "sweep --all --name " + name);
        nonet(b, ExitCode.UNUSABLE, "stop");
        nonet(b, ExitCode.UNUSABLE, "scenario run consul-keys --cluster " + name);
        nonet(a, ExitCode.USAGE, "scenario run consul-keys --name " + name);

        assertThat(nonet(a, ExitCode.OK, "exec node-0 -- consul kv get owner")).isEqualToIgnoringNewLines("a");
    }

    @Test
    void aKeptClusterOutlastsARefusalASweepAndItsFolder() throws Exception {
        nonet(a, ExitCode.OK, "up");
        Path record = a.resolve("runs/latest").toRealPath();
        nonet(a, ExitCode.UNUSABLE, "up");
        assertThat(a.resolve("runs/latest").toRealPath()).isEqualTo(record);

        nonet(a, ExitCode.OK, "stop");
        Clock later = Clock.offset(Clock.systemUTC(), Duration.ofDays(4));
        CliContext context = new CliContext(TestingTerminal.plain().terminal(), later, a, Map.of(), () -> engine);
        assertThat(TestingNonet.run(context, "sweep", "--name", name)).isEqualTo(ExitCode.OK);
        assertThat(engine.find(name)).isPresent();

        Files.move(a.resolve(".nonet"), a.resolve("away"));
        assertThat(nonet(a, ExitCode.UNUSABLE, "heal"))
                .contains(a.resolve(".nonet").toString(), "nonet down");
        nonet(a, ExitCode.OK, "down");
        assertThat(engine.find(name)).isEmpty();
    }

    @Test
    void theNextLaunchRemovesWhatAKilledOneHasLeft() throws Exception {
        Process killed =
                TestingCommand.start(a, "up", "--name", name + "-killed").process();
        await("its keys")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> Files.exists(a.resolve(".nonet/" + name + "-killed/ca.pem")));
        killed.destroyForcibly().waitFor();

        nonet(b, ExitCode.OK, "up");

        assertThat(engine.find(name + "-killed")).isEmpty();
        assertThat(a.resolve(".nonet")).doesNotExist();
        assertThat(engine.leftovers(b)).noneMatch(leftover -> leftover.what().contains(name));
    }

    private static String nonet(Path folder, int exitCode, String line) throws IOException, InterruptedException {
        TestingCommand command = TestingCommand.start(folder, line.split(" "));
        command.requireExit(exitCode, LIMIT);
        return command.printed();
    }
}
