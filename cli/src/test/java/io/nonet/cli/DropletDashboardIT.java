package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard of a cluster on fake droplets, in Chromium. */
@ExtendWith(NeedsContainerDroplets.class)
class DropletDashboardIT {
    private static final Duration LIMIT = Duration.ofMinutes(8);
    private static final String NAME = "far-panel";

    @Test
    void showsFaultsAndTheEndOfTheCluster(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("small.yaml"),
                "consul-servers: 1\nnomad-servers: 1\nnomad-clients: 1\ndrivers: [raw_exec]\n");
        try (TestingCloud cloud = new TestingCloud("dashboard", folder)) {
            succeeds(cloud, "up --on digitalocean --config small.yaml --yes --region sgp1");
            TestingCommand dashboard = cloud.nonet.start("dashboard --name " + NAME);
            try (DashboardTab page = new DashboardTab(NAME, dashboard.line("http://127.0.0.1:", LIMIT))) {
                page.open();
                page.shows("#state", "✓ ready");
                page.eventually(() -> assertThat(page.text("#running")).isEqualTo("0"));

                page.button("nomad-server-0", "nomad", "Kill").click();
                page.shows("#nomad-leader", "none");
                page.shows("#running", "ago");
                page.button("nomad-client-0", "Power off").click();
                page.eventually(
                        () -> assertThat(page.card("nomad-client-0").getText()).contains("powered off", "f2"));
                page.healAll();
                page.shows("#state", "✓ ready");

                succeeds(cloud, "down");
                page.shows("#state", "the cluster is gone");
            } finally {
                dashboard.end();
            }
            cloud.assertNothingLeft();
        }
    }

    private static void succeeds(TestingCloud cloud, String line) {
        TestingCommands.Ended ended = cloud.nonet.run(LIMIT, line + " --name " + NAME);
        assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
    }
}
