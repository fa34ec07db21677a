package io.nonet.trial.internal.run;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of one trial ({@code nonet try}), together with all else that its outputs need.
 *
 * @param onlyStarts whether no disturbance was asked for
 * @param jobs in the order of their files; none if they were refused
 * @param assumed what the cluster had for the jobs
 * @param page its report; empty if none was written
 * @param nomad the version for which the result holds
 * @param differences those from a stock install that bear on the result
 */
public record TrialOutcome(
        TrialResult result,
        End end,
        boolean onlyStarts,
        List<AdaptedJob> jobs,
        List<String> assumed,
        Optional<Path> page,
        Optional<String> nomad,
        List<StockDifference> differences) {
    public TrialOutcome {
        jobs = List.copyOf(jobs);
        assumed = List.copyOf(assumed);
        differences = List.copyOf(differences);
    }

    public TrialOutcome(
            TrialResult result,
            End end,
            boolean onlyStarts,
            List<AdaptedJob> jobs,
            List<String> assumed,
            Optional<Path> page) {
        this(result, end, onlyStarts, jobs, assumed, page, Optional.empty(), List.of());
    }

    public enum End {
        /** The result has the verdict, whatever that is. */
        JUDGED,
        /** A file or a setting is wrong. */
        REFUSED,
        /** Nonet has an error. */
        CRASHED
    }

    /** Returns the outcome of a trial which has not got to a cluster, or has lost its results. */
    public static TrialOutcome without(TrialRequest request, End end, Ending ending) {
        return new TrialOutcome(
                ending.result(List.of(), List.of()), end, request.onlyStarts(), List.of(), List.of(), Optional.empty());
    }

    public static TrialOutcome refused(TrialRequest request, Obstacle reason) {
        TrialResult result = new TrialResult(
                Verdict.INCONCLUSIVE,
                reason.text(),
                List.of(),
                List.of(),
                Substitutes.NONE,
                List.of(Findings.of(FindingType.CANNOT_RUN, reason)));
        return new TrialOutcome(result, End.REFUSED, request.onlyStarts(), List.of(), List.of(), Optional.empty());
    }

    public Diagnosis diagnosis() {
        return result.diagnosis();
    }

    public TrialOutcome with(TrialResult other) {
        return new TrialOutcome(other, end, onlyStarts, jobs, assumed, page, nomad, differences);
    }

    public TrialOutcome withPage(Optional<Path> written) {
        return new TrialOutcome(result, end, onlyStarts, jobs, assumed, written, nomad, differences);
    }
}
