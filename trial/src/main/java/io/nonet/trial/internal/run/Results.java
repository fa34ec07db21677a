package io.nonet.trial.internal.run;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Makes one result of those of all disturbances and jobs. */
final class Results {
    private Results() {}

    /**
     * The result of a trial.
     *
     * @param endings why clusters ended early
     * @param notDone each thing that was asked for, and has no result
     */
    static TrialResult of(
            List<JobTried> results,
            List<Ending> endings,
            List<Finding> notDone,
            List<String> warnings,
            Substitutes substitutes) {
        List<String> order =
                Arrays.stream(Disturbance.values()).map(Disturbance::label).toList();
        List<JobTried> sorted = results.stream()
                .sorted(Comparator.comparingInt(one -> order.indexOf(one.disturbance())))
                .toList();
        Ending overall = overall(sorted, endings, notDone.isEmpty());
        String rest = notDone.stream().map(one -> "\n" + one.text()).collect(Collectors.joining());
        boolean hasEnded = overall.verdict() != Verdict.PASSED
                && failed(sorted).isEmpty()
                && (!endings.isEmpty() || sorted.isEmpty());
        TrialResult result = new TrialResult(
                overall.verdict() == Verdict.PASSED && !notDone.isEmpty() ? Verdict.INCONCLUSIVE : overall.verdict(),
                overall.reason() + rest + (substitutes.standIns() ? "\nStand-ins ran in place of the tasks." : ""),
                sorted,
                warnings.stream().distinct().toList(),
                substitutes,
                // What was not done follows from an early end.
                hasEnded ? List.of(overall.type().finding(overall.reason() + rest)) : notDone);
        return Diagnoser.complete(result, overall.problems());
    }

    private static List<JobTried> failed(List<JobTried> results) {
        return results.stream().filter(one -> one.verdict() == Verdict.FAILED).toList();
    }

    static Ending overall(List<JobTried> results, List<Ending> endings, boolean isAllDone) {
        List<JobTried> failed = failed(results);
        List<JobTried> unknown = results.stream()
                .filter(one -> one.verdict() != Verdict.PASSED
                        && (!one.cameBackUnchecked() || FindingType.WORK_NOT_CHECKED.isIn(one)))
                .toList();
        if (!failed.isEmpty()) {
            return new Ending(Verdict.FAILED, "The job did not survive:" + listed(failed));
        }
        if (!endings.isEmpty()) {
            // A job that starts on one cluster and not on another is not shown to be broken.
            boolean agree = results.stream().allMatch(one -> FindingType.SKIPPED.isIn(one))
                    && endings.stream().map(Ending::verdict).distinct().count() == 1;
            Ending first = endings.get(0);
            return agree || first.verdict() == Verdict.INCONCLUSIVE
                    ? first
                    : new Ending(Verdict.INCONCLUSIVE, first.reason());
        }
        if (results.isEmpty()) {
            return new Ending(Verdict.VACUOUS, "None of the chosen disturbances applies to this job.");
        }
        if (!unknown.isEmpty() && !results.stream().allMatch(JobTried::cameBackUnchecked)) {
            return new Ending(Verdict.INCONCLUSIVE, "It is not known whether the job survives:" + listed(unknown));
        }
        // Jobs are judged together: one that nobody asked may serve one that was asked.
        return results.stream().allMatch(JobTried::cameBackUnchecked)
                ? new Ending(Verdict.INCONCLUSIVE, results.get(0).reason())
                : new Ending(
                        Verdict.PASSED,
                        isAllDone
                                ? "The job survived every disturbance."
                                : "The job survived what was tried, but not all that was asked for was done.");
    }

    private static String listed(List<JobTried> results) {
        return results.stream()
                .map(one -> "\n  - " + one.disturbance()
                        + one.details().map(details -> ", job " + details.job()).orElse("") + ": "
                        + one.reason().replace("\n", "\n    "))
                .collect(Collectors.joining());
    }
}
