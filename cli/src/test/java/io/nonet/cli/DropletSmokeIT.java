package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The life of a small cluster on droplets, which are containers behind the fake API. */
@ExtendWith(NeedsContainerDroplets.class)
class DropletSmokeIT {
    @Test
    void threeDropletsAreLaunchedUpgradedBrokenAndRemoved(@TempDir Path folder) throws Exception {
        try (TestingCloud cloud = new TestingCloud("smoke", folder)) {
            DropletLife life = new DropletLife(cloud.nonet, "droplets-smoke");
            Files.copy(Checkout.path("examples/own-job-test/shop.nomad.hcl"), folder.resolve("shop.nomad.hcl"));

            assertThat(life.launches("shop.nomad.hcl --layout three --nomad 1.4.3 --region sgp1 --ttl 10m")
                            .output())
                    .contains("--run droplets-smoke-");
            life.isReady();
            life.keepsRunning("shop", "shop.nomad.hcl");
            life.isNamedByALocalLaunch();
            life.isUpgraded("node-2", "1.6.3");
            life.isConfigured("node-2");
            life.losesPower("node-2");
            life.isRemoved();

            cloud.assertNothingLeft();
            assertThat(folder.resolve("runs/latest/report.html"))
                    .content()
                    .contains("nonet kill node-2 machine", "Consul members", "node-2/consul, ");
        }
    }
}
