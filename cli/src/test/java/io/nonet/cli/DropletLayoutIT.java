package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The layout {@code three} with ACLs, on droplets that are containers behind the fake API. */
@ExtendWith(NeedsContainerDroplets.class)
class DropletLayoutIT {
    private static final String NAME = "droplets-three";
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    @Test
    void threeDropletsPassAPartitionAndADrain() throws Exception {
        try (TestingCloud cloud = new TestingCloud("three", folder)) {
            TestingCommands nonet = cloud.nonet;
            DropletLife life = new DropletLife(nonet, NAME);

            TestingCommands.Ended launched = nonet.run(
                    LIMIT,
                    "up --on digitalocean --layout three --acl --plain-api --yes --region sgp1 --binaries upload --name "
                            + NAME);
            assertThat(launched.exit()).as(launched.text()).isEqualTo(ExitCode.OK);
            assertThat(nonet.run(
                                    LIMIT,
                                    "exec --name " + NAME
                                            + " node-1 -- curl -sS http://nomad.service.consul:4646/v1/status/leader")
                            .text())
                    .contains(":4647");
            life.passesScenarios("partition: 6 passed");
            life.triesAJob();
            life.isRemoved();

            cloud.assertNothingLeft();
        }
    }
}
