package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.fake.ContainerDroplets;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Launches nine droplets, which are containers behind the fake API, runs every command on them, each in its own process, and removes
 * them.
 */
class DropletCommandsIT {
    @TempDir
    private Path folder;

    @Test
    void everyCommandWorksOnDroplets() throws Exception {
        Clock clock = Clock.systemUTC();
        try (ContainerDroplets hardware =
                        ContainerDroplets.start("cli-" + ProcessHandle.current().pid(), clock);
                FakeDigitalOcean fake = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), hardware, 0)) {
            fake.addForeignResources();
            Set<String> foreign = fake.everything();
            DropletLife life =
                    new DropletLife(new TestingCommands(folder, fake.uri(), FakeDigitalOcean.TOKEN), "droplets-it");

            TestingCommands.Ended launched =
                    life.launches("--region sgp1 --binaries upload --operator " + hardware.operatorAddress());
            assertThat(launched.text()).contains("$0.10716 an hour");
            int calls = fake.served().size();
            assertThat(calls).as("calls of a refused up and of an up").isLessThanOrEqualTo(60);
            life.isSeen();
            life.isBrokenAndMended();
            life.passesScenarios("leader-election: 4 passed");
            life.refusesScenarioWithContainers();
            calls = fake.served().size();
            life.isRemoved();
            assertThat(fake.served().size() - calls).as("calls of a down").isLessThanOrEqualTo(40);
            // Calls are 300 ms apart, also across processes, since a JVM takes longer than that to start.
            assertThat(fake.mostPerSecond()).as("calls within a second").isLessThanOrEqualTo(4);
            assertThat(fake.everything()).isEqualTo(foreign);
        }
    }
}
