package io.nonet.pipeline.internal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.observe.FileErrors;
import io.nonet.observe.OwnerOnly;
import io.nonet.pipeline.internal.host.Host;
import io.nonet.reports.RunIndex;
import io.nonet.reports.html.Page;
import io.nonet.reports.model.RepositoryReport;
import io.nonet.reports.model.UnusableFolderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes the pages in {@code runs/}. */
public final class Pages {
    private Pages() {}

    /**
     * Writes the reports of all runs. Returns the path of the only report, or of the index page if there are several. If they cannot be
     * written, prints a message and returns nothing: the results are valid without them. One call at a time, since all write the same index.
     */
    public static synchronized Optional<Path> ofRuns(Host host, String title, List<Path> folders) {
        try {
            List<Path> files =
                    folders.stream().map(run -> run.resolve("run.json")).toList();
            Optional<Path> index = RunIndex.writeReports(host.folder().resolve("runs"), title, files);
            if (folders.size() == 1) {
                Path page = folders.get(0).resolve("report.html");
                // If this page could not be made, the index says why.
                return Files.exists(page) ? Optional.of(page) : index;
            }
            return index;
        } catch (UnusableFolderException e) {
            host.say("nonet: cannot write the report: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** The page of all jobs of a repository; empty likewise. */
    public static Optional<Path> ofJobs(Host host, RepositoryReport report) {
        Path page = host.folder().resolve("runs/jobs.html");
        try {
            Files.createDirectories(page.resolveSibling(""));
            OwnerOnly.write(page, Page.ofRepository(report).getBytes(UTF_8));
            return Optional.of(page);
        } catch (IOException e) {
            host.say("nonet: cannot write the report: " + FileErrors.fileAndReason(e));
            return Optional.empty();
        }
    }
}
