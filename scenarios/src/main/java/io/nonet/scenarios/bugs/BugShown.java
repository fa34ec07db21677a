package io.nonet.scenarios.bugs;

import io.nonet.junit.Story;

/** The check that tells a bug from its fix has failed. */
public final class BugShown extends AssertionError {
    private static final long serialVersionUID = 1L;

    BugShown(Throwable cause) {
        super(Story.reason(cause), cause);
    }
}
