package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The agents of {@link ScenariosLikeIT} on three droplets, which are containers behind the fake API. */
@ExtendWith(NeedsContainerDroplets.class)
class DropletLikeIT {
    @Test
    void batchJobsPassOnDropletsLikeTheUsers(@TempDir Path folder) {
        try (TestingCloud cloud = new TestingCloud("like", folder)) {
            TestingCommands.Ended ended = cloud.nonet.run(
                    Duration.ofMinutes(15),
                    "scenario run batch --like '"
                            + Checkout.path("cli/src/test/resources/agents/mill")
                                    .toAbsolutePath()
                            + "' --layout three --on digitalocean --region sgp1 --yes");

            assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
            assertThat(ended.output()).contains("weir", "batch: 6 passed");
            cloud.assertNothingLeft();
        }
    }
}
