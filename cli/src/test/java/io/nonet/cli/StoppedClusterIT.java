package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.docker.internal.DockerProvisioner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet stop}, {@code nonet start} and {@code nonet down}, on small real clusters. */
class StoppedClusterIT {
    private static final String NAME = "aside-" + UUID.randomUUID().toString().substring(0, 8);
    private static final DockerProvisioner ENGINE = DockerProvisioner.connect();

    @TempDir
    private Path folder;

    @Test
    void comesBackWithItsData() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                consul-servers: 1
                nomad-servers: 1
                nomad-clients: 1
                drivers: [raw_exec]
                """);
        try {
            assertThat(nonet("up", "--config", "small.yaml")).isEqualTo(ExitCode.OK);
            assertThat(nonet("exec", "consul-0", "--", "consul", "kv", "put", "kept", "yes"))
                    .isEqualTo(ExitCode.OK);

            assertThat(fourDaysLater(ExitCode.FAILED, "status").printed())
                    .contains("Its certificates have expired. Renew them with ./nonet start --name " + NAME);
            assertThat(fourDaysLater(ExitCode.UNUSABLE, "heal").said())
                    .contains("The certificates of cluster " + NAME + " expired", "./nonet start --name " + NAME);

            assertThat(nonet("stop")).isEqualTo(ExitCode.OK);
            TestingCommand status = start("status");
            assertThat(status.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(status.output()).content().contains("Start them with ./nonet start --name " + NAME);
            Files.writeString(folder.resolve("web.nomad"), "job \"web\" {}");
            for (TestingCommand refused : List.of(
                    start("exec", "consul-0", "--", "true"),
                    start("env", "--node", "consul-0"),
                    start("kill", "consul-0"),
                    start("torture", "--for", "10s"),
                    start("up", "--config", "small.yaml"),
                    start("up", "--layout", "three", "web.nomad"))) {
                assertThat(refused.exitCode()).as(refused.said()).isEqualTo(ExitCode.UNUSABLE);
                assertThat(refused.said())
                        .contains("nonet start --name " + NAME)
                        .doesNotContain("nonet down");
            }
            assertThat(nonet("logs", "consul-0")).isEqualTo(ExitCode.OK);

            assertThat(nonet("start")).isEqualTo(ExitCode.OK);
            assertThat(nonet("status")).isEqualTo(ExitCode.OK);
            assertThat(nonet("exec", "consul-0", "--", "consul", "kv", "get", "kept"))
                    .isEqualTo(ExitCode.OK);
        } finally {
            assertThat(nonet("down")).isEqualTo(ExitCode.OK);
        }
        assertThat(folder.resolve("runs/latest/report.html"))
                .content()
                .contains("verdict v-recorded", "nonet stop", "kv get kept", "consul-0 leads, term 3");
    }

    @Test
    void twoRemovalsAtOnceSucceedAndEndTheLaunch() throws Exception {
        TestingCommand up = start("up", "--layout", "three");
        try {
            awaitCluster(found ->
                    found.filter(cluster -> !cluster.machines().isEmpty()).isPresent());
            Parallel.forEach(
                    List.of(1, 2),
                    _ -> assertThat(TestingNonet.run(
                                    context(Clock.systemUTC(), TestingTerminal.plain()), "down", "--name", NAME))
                            .isEqualTo(ExitCode.OK));

            assertThat(up.exitCode()).as(up.said()).isEqualTo(ExitCode.UNUSABLE);
            assertThat(up.said()).contains(NAME + " was removed");
            assertThat(ENGINE.find(NAME)).isEmpty();
        } finally {
            up.end();
            nonet("down");
        }
    }

    @Test
    void anInterruptedRemovalIsFinished() throws Exception {
        try {
            assertThat(nonet("up", "--layout", "single")).isEqualTo(ExitCode.OK);
            TestingCommand down = start("down");
            awaitCluster(found -> found.stream()
                    .flatMap(cluster -> cluster.machines().stream())
                    .noneMatch(Machine::isUp));
            down.end();

            assertThat(ENGINE.find(NAME)).isEmpty();
            assertThat(folder.resolve(".nonet")).doesNotExist();
        } finally {
            nonet("down");
        }
    }

    private static void awaitCluster(Predicate<Optional<ProvisionedCluster>> condition) {
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(2))
                .until(() -> ENGINE.find(NAME), condition);
    }

    private CliContext context(Clock clock, TestingTerminal terminal) {
        return new CliContext(terminal.terminal(), clock, folder, Map.of(), () -> ENGINE);
    }

    @Test
    void downMentionsDigitalOceanIfItFindsNoClusterAndThereIsAToken() {
        TestingTerminal terminal = TestingTerminal.plain();
        Map<String, String> environment = Map.of(ApiAccess.TOKEN, "not-used");
        CliContext context =
                new CliContext(terminal.terminal(), Clock.systemUTC(), folder, environment, DockerProvisioner::connect);

        assertThat(TestingNonet.run(context, "down", "--name", NAME + "-none")).isEqualTo(ExitCode.OK);

        assertThat(terminal.said()).contains("add --on digitalocean");
    }

    /** Runs a command in this process, at a time when the cluster's certificates have expired. */
    private TestingTerminal fourDaysLater(int exitCode, String command) {
        TestingTerminal terminal = TestingTerminal.plain();
        Clock later = Clock.offset(Clock.systemUTC(), Duration.ofDays(4));
        assertThat(TestingNonet.run(context(later, terminal), command, "--name", NAME))
                .isEqualTo(exitCode);
        return terminal;
    }

    private int nonet(String command, String... arguments) throws IOException, InterruptedException {
        return start(command, arguments).exitCode();
    }

    private TestingCommand start(String command, String... arguments) throws IOException {
        String[] all = new String[arguments.length + 3];
        all[0] = command;
        all[1] = "--name";
        all[2] = NAME;
        System.arraycopy(arguments, 0, all, 3, arguments.length);
        return TestingCommand.start(folder, all);
    }
}
