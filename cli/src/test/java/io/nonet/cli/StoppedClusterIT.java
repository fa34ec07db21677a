package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.docker.internal.DockerProvisioner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nonet stop} and {@code nonet start}, on a real cluster of three nodes. */
class StoppedClusterIT {
    private static final String NAME = "aside-" + UUID.randomUUID().toString().substring(0, 8);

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
            TestingCommand exec = start("exec", "consul-0", "--", "true");
            assertThat(exec.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(exec.said()).contains("see ./nonet status --name " + NAME);
            TestingCommand env = start("env", "--node", "consul-0");
            assertThat(env.exitCode()).isEqualTo(ExitCode.UNUSABLE);
            assertThat(env.said()).contains("its machine is down");
            TestingCommand torture = start("torture", "--for", "10s");
            assertThat(torture.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(torture.said()).contains("Start them with ./nonet start --name " + NAME);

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
        CliContext context = new CliContext(terminal.terminal(), later, folder, Map.of(), DockerProvisioner::connect);
        assertThat(TestingNonet.run(context, command, "--name", NAME)).isEqualTo(exitCode);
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
