package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Diagnosis;
import io.nonet.observe.Finding;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a {@link Trial}.
 *
 * @param verdict {@link Verdict#FAILED} only if a job is to blame; {@link Verdict#PASSED} only if all survived, and no gap
 *     is left
 * @param reason of the verdict, in words
 * @param disturbances one result for each disturbance and job, in the order of {@link Disturbance}
 * @param warnings without repeats
 * @param substitutes what ran in place of things that the jobs name
 * @param otherFindings those that belong to no disturbance, such as that a job did not start, and the gaps
 * @param diagnosis the problems of the jobs, the worst first
 */
public record TrialResult(
        Verdict verdict,
        String reason,
        List<JobTried> disturbances,
        List<String> warnings,
        Substitutes substitutes,
        List<Finding> otherFindings,
        Diagnosis diagnosis) {
    public TrialResult {
        verdict = FindingType.verdict(requireNonNull(verdict, "verdict"), otherFindings);
        requireNonNull(reason, "reason");
        disturbances = List.copyOf(disturbances);
        warnings = List.copyOf(warnings);
        otherFindings = List.copyOf(otherFindings);
        requireNonNull(diagnosis, "diagnosis");
    }

    /** One without a diagnosis. */
    public TrialResult(
            Verdict verdict,
            String reason,
            List<JobTried> disturbances,
            List<String> warnings,
            Substitutes substitutes,
            List<Finding> otherFindings) {
        this(verdict, reason, disturbances, warnings, substitutes, otherFindings, Diagnosis.NONE);
    }

    public boolean survived() {
        return verdict == Verdict.PASSED;
    }

    /** The findings of all disturbances that have this id, such as {@code two-at-once}. */
    public List<Finding> findings(String id) {
        return disturbances.stream()
                .flatMap(one -> one.findings().stream())
                .filter(finding -> finding.id().equals(id))
                .toList();
    }

    /**
     * Does nothing if the jobs survived.
     *
     * @throws AssertionError with the problems and then the reason if not; a test's run gets this result's verdict from it
     */
    public void requireSurvived() {
        if (!survived()) {
            String problems = diagnosis.problems().stream()
                    .map(problem -> ProblemWords.text(problem, file -> file) + "\n\n")
                    .collect(Collectors.joining());
            throw new NotSurvivedError(verdict, problems + reason);
        }
    }

    private static final class NotSurvivedError extends AssertionError implements Judged {
        private static final long serialVersionUID = 1L;

        private final Verdict verdict;

        NotSurvivedError(Verdict verdict, String reason) {
            super(reason);
            this.verdict = verdict;
        }

        @Override
        public Verdict verdict() {
            return verdict;
        }
    }
}
