package io.nonet.trial.internal.run;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.AdviceCheck;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import java.util.List;

/**
 * The verdict of a trial that only starts its jobs, or could not go on, and why.
 *
 * @param type what it is as a finding, unless it has passed
 */
public record Ending(Verdict verdict, String reason, FindingType type) {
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
        return new TrialResult(
                verdict, reason, AdviceCheck.apply(tried), warnings, Substitutes.NONE, List.of(type.finding(reason)));
    }
}
