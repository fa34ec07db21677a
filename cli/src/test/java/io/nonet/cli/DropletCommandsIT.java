package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Launches nine droplets, which are containers behind the fake API, runs every command on them, each in its own process, and removes
 * them.
 */
@ExtendWith(NeedsContainerDroplets.class)
class DropletCommandsIT {
    @TempDir
    private Path folder;

    @Test
    void everyCommandWorksOnDroplets() throws Exception {
        try (TestingCloud cloud = new TestingCloud("cli", folder)) {
            DropletLife life = new DropletLife(cloud.nonet, "droplets-it");

            TestingCommands.Ended launched = life.launches("--region sgp1");
            assertThat(launched.text()).contains("$0.10716 an hour");
            int calls = cloud.fake.served().size();
            assertThat(calls).as("calls of a refused up and of an up").isLessThanOrEqualTo(60);
            life.isSeen();
            life.isBrokenAndMended();
            life.passesScenarios("node-drain: 7 passed");
            life.triesAJob();
            life.refusesScenarioWithContainers();
            calls = cloud.fake.served().size();
            life.isRemoved();
            // Each wait for a free resource also looks for droplets that have appeared late.
            assertThat(cloud.fake.served().size() - calls).as("calls of a down").isLessThanOrEqualTo(50);
            // Calls are 300 ms apart, also across processes, since a JVM takes longer than that to start. The reaper
            // adds one a minute.
            assertThat(cloud.fake.mostPerSecond()).as("calls within a second").isLessThanOrEqualTo(5);
            cloud.assertNothingLeft();
        }
    }
}
