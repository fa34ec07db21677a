package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.command.ExitCode;
import io.nonet.digitalocean.fake.ContainerDroplets;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that launches droplets for its own run leaves none, however it ends. The droplets are containers behind the fake API. */
class DropletRunIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Test
    void nothingIsLeftAfterTheRunASignalOrAKill(@TempDir Path folder) throws Exception {
        Clock clock = Clock.systemUTC();
        try (ContainerDroplets hardware =
                        ContainerDroplets.start("run-" + ProcessHandle.current().pid(), clock);
                FakeDigitalOcean fake = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), hardware, 0)) {
            fake.addForeignResources();
            Set<String> before = fake.everything();
            TestingCommands nonet = new TestingCommands(folder, fake.uri(), FakeDigitalOcean.TOKEN);
            String trial =
                    "try " + Path.of("../examples/own-job-test/shop.nomad.hcl").toAbsolutePath()
                            + " --against none --layout single --on digitalocean --region sgp1 --yes --binaries upload --operator "
                            + hardware.operatorAddress();

            TestingCommands.Ended ended = nonet.run(LIMIT, trial);
            assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
            assertThat(fake.dropletsCreated()).isPositive();
            assertThat(folder.resolve("runs/latest/report.html")).content().contains("cluster on digitalocean", "USD");
            assertThat(fake.everything()).isEqualTo(before);

            nonet.stopAt("Trying job", LIMIT, trial, Process::destroy);
            assertThat(fake.everything()).isEqualTo(before);

            nonet.stopAt("[reserve]", LIMIT, trial, Process::destroyForcibly);
            assertThat(fake.everything()).isNotEqualTo(before);
            assertThat(nonet.run(LIMIT, trial + " --dry-run").output()).contains("sweep --on digitalocean");
            assertThat(nonet.run(LIMIT, "sweep --on digitalocean").exit()).isEqualTo(ExitCode.OK);
            assertThat(fake.everything()).isEqualTo(before);
        }
    }
}
