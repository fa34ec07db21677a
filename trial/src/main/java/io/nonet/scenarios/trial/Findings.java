package io.nonet.scenarios.trial;

import io.nonet.observe.Observation.JobTried.Finding;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** Makes findings of the three kinds. */
final class Findings {
    /** The id of a note that the disturbance did not reach a job. Without a failure the result is then inconclusive. */
    static final String NOT_SHOWN = "not-shown";

    private Findings() {}

    static Finding failure(String id, String text) {
        return new Finding(id, Finding.FAILURE, text, Optional.empty());
    }

    static Finding failure(String id, String text, Duration duration) {
        return new Finding(id, Finding.FAILURE, text, Optional.of(duration));
    }

    static Finding cause(String id, String text) {
        return new Finding(id, Finding.CAUSE, text, Optional.empty());
    }

    static Finding note(String id, String text) {
        return new Finding(id, Finding.NOTE, text, Optional.empty());
    }

    static Finding note(String id, String text, Duration duration) {
        return new Finding(id, Finding.NOTE, text, Optional.of(duration));
    }

    static boolean anyFailure(Collection<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.kind().equals(Finding.FAILURE));
    }
}
