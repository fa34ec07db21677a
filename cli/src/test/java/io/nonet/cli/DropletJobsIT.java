package io.nonet.cli;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs on nine droplets, which are containers, one of them after a power cut. */
class DropletJobsIT {
    @TempDir
    private Path folder;

    @Test
    void jobsSurviveDrainsOnDroplets() throws Exception {
        try (TestingCloud cloud = new TestingCloud("jobs", folder)) {
            DropletLife life = new DropletLife(cloud.nonet, "droplet-jobs-it");

            life.launches("--region sgp1");
            life.isBrokenAndMended();
            life.passesScenarios("node-drain: 7 passed");
            life.triesAJob();
        }
    }
}
