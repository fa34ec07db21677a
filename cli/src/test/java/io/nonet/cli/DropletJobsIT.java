package io.nonet.cli;

import io.nonet.digitalocean.fake.ContainerDroplets;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs on nine droplets, which are containers, one of them after a power cut. */
class DropletJobsIT {
    @TempDir
    private Path folder;

    @Test
    void jobsSurviveDrainsOnDroplets() throws Exception {
        Clock clock = Clock.systemUTC();
        try (ContainerDroplets hardware = ContainerDroplets.start(
                        "jobs-" + ProcessHandle.current().pid(), clock);
                FakeDigitalOcean fake = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), hardware, 0)) {
            // For their VPC: Nonet refuses a region without one.
            fake.addForeignResources();
            DropletLife life =
                    new DropletLife(new TestingCommands(folder, fake.uri(), FakeDigitalOcean.TOKEN), "droplet-jobs-it");

            life.launches("--region sgp1 --binaries upload --operator " + hardware.operatorAddress());
            life.isBrokenAndMended();
            life.passesScenarios("node-drain: 7 passed");
            life.triesAJob();
        }
    }
}
