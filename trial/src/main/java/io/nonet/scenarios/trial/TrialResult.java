package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Judged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.ClusterTrial.Ending;
import io.nonet.scenarios.workload.Substitutes;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a {@link Trial}.
 *
 * @param verdict {@link Verdict#FAILED} only if a job is to blame; {@link Verdict#PASSED} only if all survived, and something was asked or
 *     checked
 * @param reason of the verdict, in words
 * @param disturbances one result for each disturbance and job, in the order of {@link Disturbance}
 * @param warnings without repeats
 * @param substitutes what ran in place of things that the jobs name
 */
public record TrialResult(
        Verdict verdict, String reason, List<JobTried> disturbances, List<String> warnings, Substitutes substitutes) {
    public TrialResult {
        requireNonNull(verdict, "verdict");
        requireNonNull(reason, "reason");
        disturbances = List.copyOf(disturbances);
        warnings = List.copyOf(warnings);
    }

    /** The result of jobs that ran as their files say. */
    public TrialResult(Verdict verdict, String reason, List<JobTried> disturbances, List<String> warnings) {
        this(verdict, reason, disturbances, warnings, Substitutes.NONE);
    }

    /** @param endings why clusters ended early */
    static TrialResult of(
            List<JobTried> results, List<Ending> endings, List<String> warnings, Substitutes substitutes) {
        List<String> order =
                Arrays.stream(Disturbance.values()).map(Disturbance::label).toList();
        List<JobTried> sorted = results.stream()
                .sorted(Comparator.comparingInt(one -> order.indexOf(one.disturbance())))
                .toList();
        Ending overall = overall(sorted, endings);
        return new TrialResult(
                overall.verdict(),
                overall.reason() + (substitutes.standIns() ? "\nStand-ins ran in place of the tasks." : ""),
                sorted,
                warnings.stream().distinct().toList(),
                substitutes);
    }

    private static Ending overall(List<JobTried> results, List<Ending> endings) {
        List<JobTried> failed =
                results.stream().filter(one -> one.verdict() == Verdict.FAILED).toList();
        List<JobTried> unknown = results.stream()
                .filter(one -> one.verdict() != Verdict.PASSED && !one.cameBackUnchecked())
                .toList();
        if (!failed.isEmpty()) {
            return new Ending(Verdict.FAILED, "The job did not survive:" + listed(failed));
        }
        if (!endings.isEmpty()) {
            // A job that starts on one cluster and not on another is not shown to be broken.
            boolean agree = results.isEmpty()
                    && endings.stream().map(Ending::verdict).distinct().count() == 1;
            return agree
                    ? endings.get(0)
                    : new Ending(Verdict.INCONCLUSIVE, endings.get(0).reason());
        }
        if (results.isEmpty()) {
            return new Ending(Verdict.VACUOUS, "None of the chosen disturbances applies to this job.");
        }
        if (!unknown.isEmpty()) {
            return new Ending(Verdict.INCONCLUSIVE, "It is not known whether the job survives:" + listed(unknown));
        }
        // Jobs are judged together: one that nobody asked may serve one that was asked.
        return results.stream().allMatch(JobTried::cameBackUnchecked)
                ? new Ending(Verdict.INCONCLUSIVE, results.get(0).reason())
                : new Ending(Verdict.PASSED, "The job survived every disturbance.");
    }

    private static String listed(List<JobTried> results) {
        return results.stream()
                .map(one -> "\n  - " + one.disturbance()
                        + one.details().map(details -> ", job " + details.job()).orElse("") + ": "
                        + one.reason().replace("\n", "\n    "))
                .collect(Collectors.joining());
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
     * @throws AssertionError with the reason if not; a test's run gets this result's verdict from it
     */
    public void requireSurvived() {
        if (!survived()) {
            throw new NotSurvivedError(verdict, reason);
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
