package io.nonet.pipeline.internal.report;

import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.reports.model.internal.Words;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of testing one job of a repository with {@code nonet try}.
 *
 * @param files their paths from the root of the repository
 * @param result in words, such as {@code healthy, with stand-ins}
 * @param steps the disturbances that have a result, or else {@link JobFinding#START} or {@link JobFinding#DRY_RUN}
 * @param findings those of the worst problem first
 * @param diagnosis that of its trial, without the failures that are accepted
 * @param notChecked what its result does not cover
 * @param run the id of the run that has its page; empty if none has
 */
public record JobReport(
        String name,
        List<String> files,
        String result,
        List<String> steps,
        List<JobFinding> findings,
        Diagnosis diagnosis,
        boolean hasStandIns,
        List<String> notChecked,
        Optional<String> run,
        Duration took) {

    public JobReport {
        files = List.copyOf(files);
        steps = List.copyOf(steps);
        findings = List.copyOf(findings);
        notChecked = List.copyOf(notChecked);
    }

    /** The worst first. */
    public enum Status {
        FAILED,
        INCONCLUSIVE,
        /** It has findings, and all are accepted. */
        ACCEPTED,
        /** Nothing is wrong with its file, and its own programs have not run. */
        STAND_INS,
        PASSED;

        public String word() {
            return this == STAND_INS ? "stand-ins only" : Words.of(this);
        }
    }

    /** The first finding of each problem, and those that have none. */
    public List<JobFinding> findingsWithoutRepeats() {
        Set<Problem> told = new HashSet<>();
        return findings.stream()
                .filter(finding -> finding.problem().map(told::add).orElse(true))
                .toList();
    }

    public JobReport with(JobFinding more) {
        return new JobReport(
                name,
                files,
                result,
                steps.contains(more.step())
                        ? steps
                        : Stream.concat(Stream.of(more.step()), steps.stream()).toList(),
                Stream.concat(findings.stream(), Stream.of(more)).toList(),
                diagnosis,
                hasStandIns,
                notChecked,
                run,
                took);
    }

    public Status status() {
        return status(findings);
    }

    /** Returns the status of one of its steps. */
    public Status status(String step) {
        return status(findings(step));
    }

    private Status status(List<JobFinding> some) {
        if (some.stream().anyMatch(JobFinding::isOpen)) {
            return some.stream().anyMatch(one -> one.isOpen() && one.kind() == Kind.FAILURE)
                    ? Status.FAILED
                    : Status.INCONCLUSIVE;
        }
        if (some.stream().anyMatch(one -> one.acceptedBecause().isPresent())) {
            return Status.ACCEPTED;
        }
        return hasStandIns ? Status.STAND_INS : Status.PASSED;
    }

    public List<JobFinding> findings(String step) {
        return findings.stream().filter(one -> one.step().equals(step)).toList();
    }

    /** The ids of its findings, each once. Beside open ones, those that are accepted say so. */
    public String findingIds() {
        return findings.stream()
                .map(one -> one.id()
                        + (one.acceptedBecause().isPresent() && status() != Status.ACCEPTED ? " (accepted)" : ""))
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
