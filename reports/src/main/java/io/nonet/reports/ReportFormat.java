package io.nonet.reports;

import io.nonet.reports.internal.html.Page;
import io.nonet.reports.internal.machine.JunitXml;
import io.nonet.reports.internal.machine.Markdown;
import io.nonet.reports.internal.machine.OpenTestReport;
import io.nonet.reports.internal.machine.SummaryJson;
import io.nonet.reports.model.RunReport;
import java.util.List;

/** The formats for the report of a run. {@link RunIndex} writes report files. */
public enum ReportFormat {
    /** A web page in a single file. */
    HTML,
    /** JSON; see {@code docs/formats.md}. */
    JSON,
    /** Markdown, for the summary of a CI job. */
    MD,
    /** JUnit XML, as Surefire writes it. */
    JUNIT,
    /** Open Test Reporting, the event format. */
    OPEN_TEST_REPORTING;

    public String text(RunReport run) {
        return switch (this) {
            case HTML -> Page.ofRun(run);
            case JSON -> SummaryJson.write(run);
            case MD -> Markdown.write(run);
            case JUNIT -> JunitXml.write(run);
            case OPEN_TEST_REPORTING -> OpenTestReport.write(List.of(run), List.of());
        };
    }
}
