package io.nonet.junit;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import org.jspecify.annotations.Nullable;

/** The cluster could not be reset, which says nothing about the test. The message says why, and what to do. */
final class StateNotRestoredException extends RuntimeException implements Judged {
    private static final long serialVersionUID = 1L;

    StateNotRestoredException(String cluster, String problem) {
        this(cluster, problem, null);
    }

    StateNotRestoredException(String cluster, String problem, @Nullable Throwable cause) {
        super(
                "The state of cluster " + cluster + " " + problem
                        + "\n  What to do: If you launched the cluster yourself, run nonet heal --name " + cluster
                        + ", and try again. If that does not help, launch a second one with another --name.",
                cause);
    }

    @Override
    public Verdict verdict() {
        return Verdict.INCONCLUSIVE;
    }
}
