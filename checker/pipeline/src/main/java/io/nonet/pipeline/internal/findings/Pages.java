package io.nonet.pipeline.internal.findings;

import io.nonet.cli.internal.host.Host;
import io.nonet.observe.RunFolder;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.SummaryFile;
import io.nonet.pipeline.internal.report.RepositoryPage;
import io.nonet.pipeline.internal.report.RepositoryReport;
import io.nonet.reports.RunIndex;
import io.nonet.reports.model.RunReader;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Writes the pages in {@code runs/}. */
public final class Pages {
    private Pages() {}

    /** Writes the page of a run. If that fails, prints a message and returns nothing: the results are valid without it. */
    public static Optional<Path> ofRun(Host host, RunFolder run) {
        try {
            return Optional.of(RunIndex.writePage(run.runFile(), RunReader.read(run.runFile())));
        } catch (RuntimeException e) {
            host.say("nonet: cannot write the report: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** The page of all jobs of a repository; empty likewise. */
    public static Optional<Path> ofJobs(Host host, RepositoryReport report) {
        Path page = SummaryFile.JOBS.in(host.folder().resolve("runs"));
        try {
            Files.createDirectories(page.resolveSibling(""));
            return Optional.of(OutputFile.writeDefault(page, SummaryFile.JOBS.format(), RepositoryPage.write(report)));
        } catch (IOException e) {
            host.say("nonet: cannot write the report: " + FileErrors.fileAndReason(e));
            return Optional.empty();
        }
    }
}
