package io.nonet.pipeline.internal.report;

import io.nonet.reports.internal.html.Page;
import java.util.Map;

/** Writes the jobs of a repository as a web page. It links to their runs, and so belongs in the folder of those. */
public final class RepositoryPage {
    private RepositoryPage() {}

    public static String write(RepositoryReport report) {
        return Page.render("repository.jte", Map.of("report", report, "assets", Page.Assets.of(false)));
    }
}
