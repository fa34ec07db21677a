package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rehearsal on fake droplets, with Nonet's own job. */
@ExtendWith(NeedsContainerDroplets.class)
class DropletRehearsalIT {
    @ParameterizedTest
    @CsvSource({"--to next, gc_interval", "--nomad 1.4.3 --to nomad=1.6.3, since the snapshot"})
    void aHarmlessChangeIsSafe(String change, String told, @TempDir Path folder) throws Exception {
        String agent = RehearsalIT.SERVER + RehearsalIT.CLIENT;
        Files.writeString(Files.createDirectory(folder.resolve("today")).resolve("nomad.hcl"), agent);
        Files.writeString(
                Files.createDirectory(folder.resolve("next")).resolve("nomad.hcl"),
                agent + "client { gc_interval = \"5m\" }");
        try (TestingCloud cloud = new TestingCloud("rehearsal", folder)) {
            TestingCommands.Ended ended = cloud.nonet.run(
                    Duration.ofMinutes(10),
                    "rehearse --like today " + change + " --on digitalocean --region sgp1 --yes");

            assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
            assertThat(ended.text().replaceAll("\\s+", " ")).contains(told);
            cloud.assertNothingLeft();
        }
    }
}
