package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.fake.Distance;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A command that launches droplets for its own run leaves none, however it ends. The droplets are containers behind the fake API. */
@ExtendWith(NeedsContainerDroplets.class)
class DropletRunIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Test
    void nothingIsLeftAfterTheRunASignalOrAKill(@TempDir Path folder) throws Exception {
        try (TestingCloud cloud = new TestingCloud("run", folder)) {
            TestingCommands nonet = cloud.nonet;
            String trial = "try "
                    + Checkout.path("examples/own-job-test/shop.nomad.hcl").toAbsolutePath()
                    + " --against none --layout single --on digitalocean --region sgp1 --yes";

            TestingCommands.Ended ended = nonet.run(LIMIT, trial);
            assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
            assertThat(cloud.fake.dropletsCreated()).isPositive();
            assertThat(folder.resolve("runs/latest/report.html")).content().contains("cluster on digitalocean", "USD");
            assertThat(folder.resolve("runs/summary.md")).content().contains("digitalocean in sgp1", "$0.0");
            assertThat(folder.resolve("runs/latest/nodes")).isDirectoryRecursivelyContaining("glob:**/nomad.log");
            cloud.assertNothingLeft();

            nonet.stopAt("Trying job", LIMIT, trial, Process::destroy);
            assertThat(folder.resolve("runs/junit.xml")).content().contains("<error ");
            cloud.assertNothingLeft();

            nonet.stopAt("[reserve]", LIMIT, trial, Process::destroyForcibly);
            cloud.assertSomethingLeft();
            Awaitility.await()
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(cloud::assertNothingLeft);
        }
    }

    @Test
    void junitTestsRunOnDropletsByAProperty(@TempDir Path folder) {
        try (TestingCloud cloud = new TestingCloud("junit", folder)) {
            TestingCommands.Ended ended = cloud.nonet.run(
                    LIMIT,
                    UsersBuild.class,
                    "nonet.on=digitalocean nonet.region=sgp1 nonet.budget=0.05 nonet.keep=always");

            assertThat(ended.output()).contains("passed: 2");
            assertThat(cloud.fake.dropletsCreated()).isEqualTo(2);
            cloud.assertNothingLeft();
        }
    }

    /** One of the three sessions is cut about every 20 s. */
    @Test
    void aSoundJobSurvivesOnDistantDroplets(@TempDir Path folder) {
        try (TestingCloud cloud =
                new TestingCloud("far", folder, new Distance(Distance.FAR.roundTrip(), Duration.ofSeconds(60)))) {
            TestingCommands.Ended ended = cloud.nonet.run(
                    LIMIT.multipliedBy(2),
                    "try "
                            + Checkout.path("examples/own-job-test/shop.nomad.hcl")
                                    .toAbsolutePath()
                            + " --against drained-client --layout three --on digitalocean --region sgp1 --yes");

            assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
            cloud.assertNothingLeft();
        }
    }
}
