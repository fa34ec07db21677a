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

/** The life of a small cluster on droplets, which are containers behind the fake API. */
class DropletSmokeIT {
    @Test
    void threeDropletsAreLaunchedBrokenAndRemoved(@TempDir Path folder) throws Exception {
        Clock clock = Clock.systemUTC();
        try (ContainerDroplets hardware = ContainerDroplets.start(
                        "smoke-" + ProcessHandle.current().pid(), clock);
                FakeDigitalOcean fake = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), hardware, 0)) {
            fake.addForeignResources();
            Set<String> before = fake.everything();
            DropletLife life =
                    new DropletLife(new TestingCommands(folder, fake.uri(), FakeDigitalOcean.TOKEN), "droplets-smoke");

            life.launches("--layout three --region sgp1 --binaries upload --operator " + hardware.operatorAddress());
            life.isReady();
            life.isNamedByALocalLaunch();
            life.losesPower("node-2");
            life.isRemoved();

            assertThat(fake.everything()).isEqualTo(before);
        }
    }
}
