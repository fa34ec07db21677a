package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.internal.DropletPlace;
import io.nonet.digitalocean.internal.RunResources;
import io.nonet.digitalocean.internal.api.ApiAccess;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Launches a cluster on a real DigitalOcean account, runs every command on it, and removes it. May take half an hour, and costs some cents. Only
 * the profile {@code digitalocean} runs it; it needs {@code DIGITALOCEAN_TOKEN}.
 *
 * <p>The environment variable {@code NONET_UP_OPTIONS} adds options to {@code nonet up}, such as {@code --region fra1}.
 */
class LiveDropletsIT {
    private static final String NAME = "live-it-" + ProcessHandle.current().pid();
    private static final Duration REMOVAL = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    @Test
    void everyCommandWorksOnDroplets() throws Exception {
        Map<String, String> environment = System.getenv();
        TestingCommands nonet =
                new TestingCommands(folder, ApiAccess.from(environment).base(), environment.get(ApiAccess.TOKEN));
        DropletLife life = new DropletLife(nonet, NAME);
        try {
            life.launches("--ttl 2h " + environment.getOrDefault("NONET_UP_OPTIONS", "--region sgp1"));
            life.isSeen();
            life.isBrokenAndMended();
            life.passesScenarios(
                    "leader-election: 4 passed",
                    "node-drain: 7 passed",
                    "partition: 6 passed",
                    "rolling-update: 5 passed",
                    "batch: 6 passed");
            life.refusesScenarioWithContainers();
            life.isRemoved();
        } finally {
            TestingCommands.Ended removed = nonet.run(REMOVAL, "down --on digitalocean --name " + NAME);
            assertThat(removed.exit()).as(removed.text()).isEqualTo(ExitCode.OK);
        }
        assertThat(DropletPlace.account(folder, environment, Clock.systemUTC()).runs())
                .extracting(RunResources::run)
                .noneMatch(run -> run.cluster().equals(NAME));
    }
}
