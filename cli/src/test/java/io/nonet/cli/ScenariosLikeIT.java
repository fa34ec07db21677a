package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nonet's own jobs on five clients without {@code raw_exec}, in two datacenters and pools, with ACLs. Three of them are servers, too. */
class ScenariosLikeIT {
    private static final String NAME = "scenarios-like";

    @TempDir
    private Path folder;

    @Test
    void drainsPassOnTheUsersClients() throws Exception {
        String agents = Checkout.path("cli/src/test/resources/agents/mill")
                .toAbsolutePath()
                .toString();
        try {
            run("up", "--name", NAME, "--like", agents, "--offline");
            assertThat(run("exec", "--name", NAME, "node-0", "--", "nomad", "node", "status", "-self"))
                    .containsPattern("Node Pool += inner")
                    .doesNotContain("raw_exec");

            assertThat(run("scenario", "run", "node-drain", "--cluster", NAME)).contains("node-drain: 7 passed");
        } finally {
            TestingCommand.start(folder, "down", "--name", NAME).exitCode();
        }
    }

    private String run(String... words) throws Exception {
        TestingCommand command = TestingCommand.start(folder, words);
        command.requireExit(ExitCode.OK, Duration.ofMinutes(15));
        return Files.readString(command.output());
    }
}
