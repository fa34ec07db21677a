package io.nonet.scenarios.internal.bugs;

import io.nonet.junit.internal.FailureWords;

/** Signals that a test has reproduced a known bug: the check that passes only on a fixed version has failed. */
public final class BugShown extends AssertionError {
    private static final long serialVersionUID = 1L;

    BugShown(Throwable cause) {
        super(FailureWords.reason(cause), cause);
    }
}
