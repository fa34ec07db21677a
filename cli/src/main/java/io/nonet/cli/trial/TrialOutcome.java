package io.nonet.cli.trial;

import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.trial.internal.run.TrialOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * All that {@code nonet try} knows after one trial.
 *
 * @param page its report; empty if none was written
 * @param jobs in the order of their files; empty if a running cluster has parsed them, or they were refused
 */
record TrialOutcome(
        TrialResult result,
        TryOutput.Setting setting,
        Optional<Path> page,
        int exitCode,
        Optional<List<AdaptedJob>> jobs) {
    /** That of a trial which has no result. */
    static TrialOutcome without(TrialOptions trial, String reason, int exitCode) {
        return new TrialOutcome(
                new TrialResult(Verdict.INCONCLUSIVE, reason, List.of(), List.of()),
                new TryOutput.Setting(List.of(), trial.onlyStarts()),
                Optional.empty(),
                exitCode,
                Optional.empty());
    }
}
