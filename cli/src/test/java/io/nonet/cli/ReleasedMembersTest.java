package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.setup.DownloadedPrograms;
import io.nonet.reports.ReportFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that only programs for early releases call. */
@SuppressWarnings("deprecation")
class ReleasedMembersTest {
    @Test
    void reportsStillWritesBesideTheRunFile(@TempDir Path folder) throws IOException {
        Path sample = ReleasedLines.FOLDER.resolve("runs/20260301T120000.000Z-leader-election/run.json");
        Path run = Files.copy(sample, folder.resolve("run.json"));

        Path report = io.nonet.reports.Reports.write(run, ReportFormat.MD);

        assertThat(report).isEqualTo(folder.resolve("summary.md")).content().contains("leader-election");
    }

    @Test
    void twoAddressesStillComeWithAllKeysAndChecksums() {
        DownloadedPrograms official = DownloadedPrograms.from(Map.of());

        assertThat(new DownloadedPrograms(official.hashicorp(), official.toxiproxy()))
                .isEqualTo(official);
    }
}
