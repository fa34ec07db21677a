package io.nonet.trial.internal.run;

import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;

/**
 * The verdict and its reason, for a trial that only starts its jobs or that could not go on to its disturbances.
 *
 * @param type what it is as a finding, unless it has passed
 * @param problems those that have ended it, such as those of a failed start; without secrets
 */
public record Ending(Verdict verdict, String reason, FindingType type, List<Problem> problems) {
    public Ending {
        problems = List.copyOf(problems);
    }

    public Ending(Verdict verdict, String reason, FindingType type) {
        this(verdict, reason, type, List.of());
    }

    /** One whose verdict says all. Without a round, only a start can fail. */
    public Ending(Verdict verdict, String reason) {
        this(
                verdict,
                reason,
                switch (verdict) {
                    case FAILED -> FindingType.NOT_STARTED;
                    case UNSUPPORTED -> FindingType.UNSUPPORTED;
                    case VACUOUS -> FindingType.SKIPPED;
                    case INCONCLUSIVE, PASSED -> FindingType.INCONCLUSIVE;
                });
    }

    /** The result of a trial that has ended so, after these results of disturbances. */
    public TrialResult result(List<JobTried> tried, List<String> warnings) {
        return Diagnoser.complete(
                new TrialResult(verdict, reason, tried, warnings, Substitutes.NONE, List.of(type.finding(reason))),
                problems);
    }
}
