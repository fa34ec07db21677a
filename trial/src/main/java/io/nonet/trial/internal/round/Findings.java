package io.nonet.trial.internal.round;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** Makes findings of the three kinds. */
public final class Findings {
    /** The id of a note that the disturbance did not reach a job. Without a failure the result is then inconclusive. */
    public static final String NOT_SHOWN = "not-shown";

    /** The id of a note that a disturbance which was asked for by name did not run. */
    public static final String SKIPPED = "skipped";

    /** The id of a note that a job which nobody can ask was disturbed. Whatever the other jobs show, the trial then cannot pass. */
    public static final String WORK_NOT_CHECKED = "work-not-checked";

    /** The id of a note that a job has failed while the host or the cluster was in trouble. */
    public static final String CLUSTER_TROUBLE = "cluster-trouble";

    /** The id of a note that a canary got users' requests. */
    public static final String CANARY_USED = "canary-used";

    private Findings() {}

    public static boolean has(JobTried result, String id) {
        return result.findings().stream().anyMatch(finding -> finding.id().equals(id));
    }

    public static Finding failure(String id, String text) {
        return new Finding(id, Finding.FAILURE, text, Optional.empty());
    }

    public static Finding failure(String id, String text, Duration duration) {
        return new Finding(id, Finding.FAILURE, text, Optional.of(duration));
    }

    public static Finding cause(String id, String text) {
        return new Finding(id, Finding.CAUSE, text, Optional.empty());
    }

    public static Finding note(String id, String text) {
        return new Finding(id, Finding.NOTE, text, Optional.empty());
    }

    public static Finding note(String id, String text, Duration duration) {
        return new Finding(id, Finding.NOTE, text, Optional.of(duration));
    }

    public static boolean anyFailure(Collection<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.kind().equals(Finding.FAILURE));
    }

    /** The reason of an inconclusive result, from the trouble and what failed meanwhile. */
    public static String excuse(String trouble, String failures) {
        return "The job may not be to blame: " + trouble
                + ". Is this computer overloaded? Try again with less running on it.\n" + failures;
    }
}
