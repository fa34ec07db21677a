package io.nonet.pipeline.internal.report;

import static io.nonet.reports.internal.machine.Markdown.code;
import static java.util.Objects.requireNonNull;

import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.reports.internal.machine.Markdown;
import io.nonet.reports.model.internal.RehearsalSummary;
import io.nonet.reports.model.internal.Words;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a short summary of a repository's jobs in Markdown, for a pull request. */
public final class RepositoryMarkdown {
    /** With these limits it fits into a comment on GitHub, which takes 65,536 characters. */
    private static final int MOST_ROWS = 30;

    private static final int MOST_FINDINGS = 10;
    private static final int LONGEST_FINDING = 2200;
    private static final int LONGEST_CELL = 200;
    private static final int LONGEST_ACCEPTED = 5000;
    private static final int LONGEST_SUMMARY = 64_000;

    private RepositoryMarkdown() {}

    public static String write(RepositoryReport report) {
        StringBuilder out = new StringBuilder("## "
                + report.status().map(RepositoryMarkdown::icon).orElse("➖") + " Nonet: " + report.sentence() + "\n\n");
        report.notes().forEach(note -> out.append(text(Words.shortened(note, LONGEST_FINDING)) + "\n\n"));
        if (!report.jobs().isEmpty()) {
            out.append("| | job | result | findings |\n|---|---|---|---|\n");
            report.jobs().stream()
                    .limit(MOST_ROWS)
                    .forEach(job -> out.append("| " + icon(job.status()) + " "
                            + job.status().word() + " | " + cell(job.name()) + " | " + cell(job.result()) + " | "
                            + cell(job.findingIds()) + " |\n"));
            out.append("\n" + more(report.jobs().size() - MOST_ROWS, "jobs, none of them worse"));
        }
        List<String> findings = report.jobs().stream()
                .flatMap(job -> job.findingsWithoutRepeats().stream()
                        .filter(one -> one.acceptedBecause().isEmpty())
                        .map(one -> paragraph(job, one)))
                .toList();
        findings.stream().limit(MOST_FINDINGS).forEach(out::append);
        out.append(more(findings.size() - MOST_FINDINGS, "findings"));
        return withAcceptedAndScope(out, report);
    }

    /**
     * Writes the result of {@code nonet rehearse} in the sentences of the terminal.
     *
     * @param rehearsals by the names of their jobs
     */
    public static String write(RepositoryReport report, Map<String, RehearsalSummary> rehearsals) {
        StringBuilder out = new StringBuilder();
        List<JobReport> jobs = report.jobs().stream()
                .filter(job -> rehearsals.containsKey(job.name()))
                .toList();
        int leftOut = 0;
        for (JobReport job : jobs) {
            RehearsalSummary summary = requireNonNull(rehearsals.get(job.name()));
            String section = "## " + icon(job.status()) + " Nonet's rehearsal with " + cell(job.name()) + ": "
                    + text(summary.result()) + "\n\n"
                    + summary.problem()
                            .map(words -> Markdown.block(
                                    Words.shortened(words, LONGEST_ACCEPTED), Markdown.LINES_OF_A_PROBLEM))
                            .orElse("")
                    + summary.details().stream()
                            .map(detail -> text(Words.shortened(detail, LONGEST_FINDING)) + "\n\n")
                            .collect(Collectors.joining());
            if (out.isEmpty() || out.length() + section.length() <= LONGEST_SUMMARY - LONGEST_ACCEPTED) {
                out.append(section);
            } else {
                leftOut++;
            }
        }
        out.append(more(leftOut, "jobs that do not fit here"));
        return withAcceptedAndScope(out, report);
    }

    private static String withAcceptedAndScope(StringBuilder out, RepositoryReport report) {
        List<String> accepted = report.jobs().stream()
                .flatMap(job -> job.findings().stream()
                        .flatMap(one -> one
                                .acceptedBecause()
                                .map(reason -> job.name() + ": " + one.title() + ". Reason: " + reason)
                                .stream()))
                .distinct()
                .toList();
        out.append(list("Accepted", accepted, Math.min(LONGEST_ACCEPTED, LONGEST_SUMMARY - out.length())));
        return out + list("Out of scope", report.notChecked(), LONGEST_SUMMARY - out.length());
    }

    /** @param room in characters */
    private static String list(String heading, List<String> items, int room) {
        StringBuilder out = new StringBuilder("### " + heading + "\n\n");
        int leftOut = 0;
        for (String item : items) {
            String line = "- " + text(item) + "\n";
            if (out.length() + line.length() <= room) {
                out.append(line);
            } else {
                leftOut++;
            }
        }
        return items.isEmpty()
                ? ""
                : out + "\n" + more(leftOut, "that do not fit here. The output of the command has all");
    }

    private static String paragraph(JobReport job, JobFinding finding) {
        return "**" + cell(job.name()) + "**: " + cell(finding.title()) + ", at "
                + code(Words.shortened(finding.place().toString(), LONGEST_CELL)) + "\n\n"
                + Markdown.block(Words.shortened(finding.description(), LONGEST_FINDING), Markdown.LINES_OF_A_PROBLEM);
    }

    private static String cell(String untrusted) {
        return text(Words.shortened(untrusted, LONGEST_CELL));
    }

    /** GitHub would also make a link of an address, and a picture of a word between colons. */
    private static String text(String untrusted) {
        return Markdown.text(untrusted)
                .replaceAll("(?i)(:(?=[/\\w])|www(?=\\.))", "$1<!-- -->")
                .replace("$", "\\$");
    }

    private static String more(int count, String what) {
        return count > 0 ? "And " + count + " more " + what + ".\n\n" : "";
    }

    private static String icon(Status status) {
        return switch (status) {
            case FAILED -> "❌";
            case INCONCLUSIVE -> "⚠️";
            case STAND_INS -> "➖";
            case ACCEPTED -> "☑️";
            case PASSED -> "✅";
        };
    }
}
