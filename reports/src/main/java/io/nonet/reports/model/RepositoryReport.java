package io.nonet.reports.model;

import io.nonet.reports.model.JobReport.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What became of the jobs of a repository.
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

    /** That of the worst job. */
    public Status status() {
        return jobs.isEmpty() ? Status.NOT_TRIED : jobs.get(0).status();
    }

    /** Each thing that the result does not cover, after its jobs or their number. Those of most jobs come first. */
    public List<String> notChecked() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        jobs.forEach(job -> Stream.concat(job.whyNotTried().stream(), job.notChecked().stream())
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

    /** Such as {@code 1 job failed, 11 passed}. */
    public String sentence() {
        if (jobs.isEmpty()) {
            return "no job was tried";
        }
        Map<Status, Long> counts =
                jobs.stream().collect(Collectors.groupingBy(JobReport::status, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> count.getValue()
                        + (count.getKey() != status() ? " " : count.getValue() == 1 ? " job " : " jobs ")
                        + (count.getKey() == Status.ACCEPTED
                                ? "with accepted findings"
                                : count.getKey().word()))
                .collect(Collectors.joining(", "));
    }
}
