package io.nonet.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentedRunTest {
    /** Another test holds that the example has every type of observation. */
    @Test
    void theExampleOfTheRunFileGetsItsPage(@TempDir Path runs) throws IOException {
        List<String> lines = Files.readAllLines(Checkout.path("docs/internals/run-file.md")).stream()
                .filter(line -> line.startsWith("{\"") && line.contains("\"nanos\""))
                .toList();
        Path file = Files.write(Files.createDirectory(runs.resolve("run")).resolve("run.json"), lines);

        RunIndex.writeReports(runs, "example", List.of(file));

        assertThat(file.resolveSibling("report.html")).content().contains("drained-client");
    }
}
