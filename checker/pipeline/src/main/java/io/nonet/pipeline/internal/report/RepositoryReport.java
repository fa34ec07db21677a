package io.nonet.pipeline.internal.report;

import io.nonet.observe.Finding;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.trial.internal.finding.FindingType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The results of testing all jobs of a repository with {@code nonet try}.
 *
 * @param jobs the worst first
 * @param notes such as why other jobs were left out
 */
public record RepositoryReport(List<JobReport> jobs, List<String> notes) {
    private static final int MOST_NAMES = 3;

    public RepositoryReport {
        jobs = jobs.stream().sorted(Comparator.comparing(JobReport::status)).toList();
        notes = List.copyOf(notes);
    }

    /** Returns the status of the worst job; empty if no job was to be tried. */
    public Optional<Status> status() {
        return jobs.stream().findFirst().map(JobReport::status);
    }

    /** Returns the verdict of the findings which are not accepted. */
    public Verdict verdict() {
        List<Finding> open = jobs.stream()
                .flatMap(job -> job.findings().stream())
                .filter(JobFinding::isOpen)
                .map(one -> FindingType.of(one.id()).orElseThrow().finding(one.text()))
                .toList();
        if (status().equals(Optional.of(Status.FAILED))) {
            return Verdict.FAILED;
        }
        return open.stream().anyMatch(FindingType.UNSUPPORTED::matches)
                ? Verdict.UNSUPPORTED
                : FindingType.verdict(Verdict.PASSED, open);
    }

    /** Each thing that the result does not cover, after its jobs or their number. Those of most jobs come first. */
    public List<String> notChecked() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        jobs.forEach(job -> job.notChecked()
                .forEach(gap ->
                        names.computeIfAbsent(gap, any -> new ArrayList<>()).add(job.name())));
        return names.entrySet().stream()
                .sorted(Comparator.comparingInt(gap -> -gap.getValue().size()))
                .map(gap -> (gap.getValue().size() > MOST_NAMES
                                ? gap.getValue().size() + " jobs"
                                : String.join(", ", gap.getValue()))
                        + ": " + gap.getKey())
                .toList();
    }

    /** Returns a text such as {@code 1 job failed, 11 passed}. */
    public String sentence() {
        if (jobs.isEmpty()) {
            return "no job was tried";
        }
        Map<Status, Long> counts =
                jobs.stream().collect(Collectors.groupingBy(JobReport::status, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> count.getValue()
                        + (count.getKey() != jobs.get(0).status() ? " " : count.getValue() == 1 ? " job " : " jobs ")
                        + words(count.getKey()))
                .collect(Collectors.joining(", "));
    }

    private String words(Status status) {
        boolean isDryRun = jobs.stream().allMatch(job -> job.steps().contains(JobFinding.DRY_RUN));
        return switch (status) {
            case ACCEPTED -> "with accepted findings";
            case STAND_INS -> "with stand-ins only";
            case PASSED -> isDryRun ? "can run" : status.word();
            case FAILED, INCONCLUSIVE -> status.word();
        };
    }
}
