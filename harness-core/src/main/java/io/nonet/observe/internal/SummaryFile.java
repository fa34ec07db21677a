package io.nonet.observe.internal;

import java.nio.file.Path;
import java.util.List;

/** The files in the folder {@code runs} that summarize several runs. */
public enum SummaryFile {
    INDEX("index.html", OutputFormat.HTML),
    JSON("summary.json", OutputFormat.JSON),
    MARKDOWN("summary.md", OutputFormat.MARKDOWN),
    JUNIT("junit.xml", OutputFormat.XML),
    OPEN_TEST_REPORT("open-test-report.xml", OutputFormat.XML),
    /** The page of a repository's jobs. */
    JOBS("jobs.html", OutputFormat.HTML);

    /** The files that need only the run files. */
    public static final List<SummaryFile> OF_RUNS = List.of(INDEX, JSON, MARKDOWN, JUNIT, OPEN_TEST_REPORT);

    private final String fileName;
    private final OutputFormat format;

    SummaryFile(String fileName, OutputFormat format) {
        this.fileName = fileName;
        this.format = format;
    }

    /** Returns its usual place in a folder of runs. */
    public Path in(Path runs) {
        return runs.resolve(fileName);
    }

    public OutputFormat format() {
        return format;
    }
}
