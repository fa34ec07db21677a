package io.nonet.pipeline.internal.findings;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.reports.internal.html.Survival;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The sentences with which all outputs describe the overall result of {@code nonet try}. */
public final class OutcomeWords {
    private OutcomeWords() {}

    /** Returns a text such as {@code not survived}. */
    public static String result(TrialOutcome outcome) {
        TrialResult result = outcome.result();
        if (result.verdict() == Verdict.FAILED
                && result.otherFindings().stream().anyMatch(FindingType.CANNOT_RUN::matches)) {
            return "cannot run";
        }
        if (result.otherFindings().stream().anyMatch(FindingType.WORK_TOO_SHORT::matches)) {
            return "ran well, too short to disturb";
        }
        if (outcome.onlyStarts() && (result.survived() || result.verdict() == Verdict.FAILED)) {
            return result.survived() ? "healthy" : "not healthy";
        }
        List<JobTried> tried = result.disturbances();
        boolean unchecked = !tried.isEmpty() && tried.stream().allMatch(JobTried::cameBackUnchecked);
        return unchecked ? Survival.UNCHECKED : Survival.result(result.verdict());
    }

    public static List<String> notChecked(TrialOutcome outcome) {
        TrialResult result = outcome.result();
        Set<String> gaps = new LinkedHashSet<>(result.substitutes().notChecked());
        gaps.addAll(Survival.notChecked(result.disturbances()));
        if (outcome.onlyStarts() && result.survived()) {
            gaps.add("whether the job survives anything: nothing disturbed it, and it got no request");
        }
        return List.copyOf(gaps);
    }
}
