package io.nonet.trial.internal.fix;

import io.nonet.observe.Advice;
import io.nonet.trial.internal.diagnosis.AdviceFilter;
import java.util.Set;

/**
 * One suggested change of one job file that {@code --fix} tries, with the disturbances whose failures have led to it.
 *
 * @param file its number among the trial's files, from 0
 * @param disturbances the labels of those that led to it
 */
public record Change(int file, Advice advice, Set<String> disturbances) {
    /** The settings by which Nomad decides what becomes of a bad release. It decides the same each time. */
    private static final Set<String> OF_DEPLOYMENTS =
            Set.of("auto_revert", "canary", "health_check", "max_parallel", "progress_deadline");

    public Change {
        disturbances = Set.copyOf(disturbances);
    }

    /** Whether a job that needs it may survive without it now and then. */
    boolean mayHelpOnlyNowAndThen() {
        return !OF_DEPLOYMENTS.contains(advice.stanza());
    }

    boolean hasLinesOf(Change other) {
        return file == other.file && advice.lines().equals(other.advice.lines());
    }

    /** Whether the two differ at most in their numbers, so that one would overwrite the other. */
    boolean competesWith(Change other) {
        return file == other.file && AdviceFilter.differOnlyInValues(advice, other.advice);
    }
}
