package io.nonet.cli;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a small cluster on droplets, which are containers behind the fake API. */
class DropletSmokeIT {
    @Test
    void threeDropletsAreLaunchedBrokenAndRemoved(@TempDir Path folder) throws Exception {
        try (TestingCloud cloud = new TestingCloud("smoke", folder)) {
            DropletLife life = new DropletLife(cloud.nonet, "droplets-smoke");

            life.launches("--layout three --region sgp1");
            life.isReady();
            life.isNamedByALocalLaunch();
            life.losesPower("node-2");
            life.isRemoved();

            cloud.assertNothingLeft();
        }
    }
}
