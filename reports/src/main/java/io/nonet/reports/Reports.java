package io.nonet.reports;

import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import java.nio.file.Path;

/**
 * Reports of single runs.
 *
 * @deprecated use {@link ReportFormat#text} or {@link RunIndex#writePage}
 */
@Deprecated
public final class Reports {
    private Reports() {}

    /** Writes a report beside the run file, replaces an older one, and returns its path. Only its owner may read it. */
    public static Path write(Path runFile, ReportFormat format) {
        return RunIndex.write(runFile.resolveSibling(format.fileName()), format.text(RunReader.read(runFile)));
    }

    public static String text(RunReport run, ReportFormat format) {
        return format.text(run);
    }
}
