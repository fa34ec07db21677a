package io.nonet.reports.internal.html;

import io.nonet.observe.Observation.Promised;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.BoundedMeasurement;
import io.nonet.reports.model.internal.Words;
import io.nonet.reports.summary.internal.Narrative;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The data of the index page.
 *
 * @param title the heading
 * @param rows the runs, the worst first
 * @param problems why runs could not be read, a sentence each
 */
public record IndexView(String title, List<Row> rows, List<String> problems) {
    /** The number of runs by verdict, such as {@code 2 failed, 40 passed}. */
    public String verdicts() {
        return RunReport.verdicts(rows.stream().map(Row::run).toList());
    }

    /** Where the runs took place, and what they cost. */
    public String providers() {
        return RunReport.providers(rows.stream().map(Row::run).toList());
    }

    /** The worst verdict, for the colour of the page. */
    public String worst() {
        return rows.isEmpty() || !problems.isEmpty()
                ? "incomplete"
                : rows.get(0).verdict();
    }

    /** The consistency promises of all runs: broken ones first, then by mode. */
    public List<Promised> promises() {
        return rows.stream()
                .flatMap(row -> row.run().promises().stream())
                .sorted(Comparator.comparing(Promised::held).thenComparing(Promised::mode))
                .toList();
    }

    /** The result in a sentence, such as {@code All 42 runs passed.} or {@code 2 failed, 40 passed.} */
    public String outcome() {
        if (worst().equals("passed") && rows.stream().allMatch(row -> row.run().passed())) {
            return rows.size() == 1 ? "The run passed." : "All " + rows.size() + " runs passed.";
        }
        String unreadable = problems.isEmpty() ? "" : ", " + problems.size() + " without a report";
        return verdicts() + unreadable + ".";
    }

    /** When the first run began, and the total duration of all. */
    public String time() {
        return rows.stream()
                .map(row -> row.run().started().startedAt())
                .min(Comparator.naturalOrder())
                .map(first -> "Started " + first.toString().substring(0, 16).replace('T', ' ') + " UTC. The runs took "
                        + Words.length(rows.stream()
                                .mapToLong(row -> row.run().endNanos())
                                .sum())
                        + " in total.")
                .orElse("");
    }

    /**
     * A run in the table.
     *
     * @param link to its page, relative to this one
     */
    public record Row(RunReport run, String link) {
        public String verdict() {
            return run.ending().word();
        }

        /** The measurement that is closest to its limit or furthest over it; empty if none has a limit. */
        public Optional<BoundedMeasurement> closestToLimit() {
            return run.boundedMeasurements().stream().max(Comparator.comparingDouble(BoundedMeasurement::usedShare));
        }

        /** Why it did not pass, or what it did not prove although it passed; else empty. */
        public String why() {
            return Narrative.of(run).remark();
        }
    }
}
