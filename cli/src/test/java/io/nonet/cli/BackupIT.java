package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A trial on the user's own cluster saves what it deletes. */
class BackupIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String CLUSTER = "backup-it-" + ProcessHandle.current().pid();
    private static final String NAME = " --name " + CLUSTER;
    private static final Path JOB =
            Checkout.path("examples/own-job-test/shop.nomad.hcl").toAbsolutePath();
    private static final String TRIAL = "try " + JOB + " --against none --cluster " + CLUSTER;

    private TestingCommands nonet;

    @Test
    void thePrintedCommandBringsBackKeysVariablesAndJobs(@TempDir Path folder) {
        nonet = new TestingCommands(folder, URI.create("http://127.0.0.1:1"), "unused");
        try {
            succeed("up --layout single" + NAME);
            succeed(TRIAL);
            assertThat(folder.resolve(".nonet/.backups")).doesNotExist();

            succeed("cp " + JOB + " node-0:/tmp/shop.hcl" + NAME);
            onNode("consul kv put precious data && nomad var put mine item=kept && nomad job run /tmp/shop.hcl");
            String output = succeed(TRIAL);
            assertThat(onNode("consul kv get -keys")).doesNotContain("precious");
            assertThat(folder.resolve(".nonet/.backups")).isDirectoryRecursivelyContaining("glob:**/consul.snap");

            Matcher restore = Pattern.compile("nonet (snapshot restore .*)").matcher(output);
            assertThat(restore.find()).as(output).isTrue();
            succeed(restore.group(1));
            assertThat(onNode("consul kv get precious && nomad var get mine")).contains("data", "kept");
            Awaitility.await("the job's tasks")
                    .atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(onNode("consul catalog services")).contains("shop"));
        } finally {
            nonet.run(LIMIT, "down" + NAME);
        }
    }

    @Test
    void aSecretAloneIsSavedAndComesBackAlsoInANewCluster(@TempDir Path folder) {
        nonet = new TestingCommands(folder, URI.create("http://127.0.0.1:1"), "unused");
        try {
            succeed("up --layout single --vault" + NAME);
            onNode("vault secrets enable -path=mine kv && vault kv put mine/db password=precious");

            String output = succeed(TRIAL);

            assertThat(onNode("vault secrets list")).doesNotContain("mine");
            Matcher restore = Pattern.compile("nonet (snapshot restore .*)").matcher(output);
            assertThat(restore.find()).as(output).isTrue();
            succeed(restore.group(1));
            assertThat(onNode("vault kv get mine/db")).contains("precious");

            succeed("down" + NAME);
            succeed("up --layout single --vault" + NAME);
            succeed(restore.group(1));
            assertThat(onNode("vault kv get mine/db")).contains("precious");
        } finally {
            nonet.run(LIMIT, "down" + NAME);
        }
    }

    private String onNode(String script) {
        return succeed("exec" + NAME + " node-0 -- sh -c '" + script + "'");
    }

    private String succeed(String line) {
        TestingCommands.Ended ended = nonet.run(LIMIT, line);
        assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
        return ended.output();
    }
}
