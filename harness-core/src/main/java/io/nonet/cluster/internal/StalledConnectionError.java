package io.nonet.cluster.internal;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;

/** A test has failed while this computer could not always reach the cluster, so it proves nothing. */
public final class StalledConnectionError extends AssertionError implements Judged {
    public static final String DOUBT =
            "This host's connection to the cluster was interrupted during the test, which may explain its failure.";

    private static final long serialVersionUID = 1L;

    public StalledConnectionError(String reason, Throwable failure) {
        super(DOUBT + " " + reason, failure);
    }

    @Override
    public Verdict verdict() {
        return Verdict.INCONCLUSIVE;
    }
}
