package io.nonet.junit.internal;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;

/** Marks a test run as not passed although no test has thrown an exception. */
public final class NotPassed extends RuntimeException implements Judged {
    private static final long serialVersionUID = 1L;

    private final Verdict verdict;

    public NotPassed(Verdict verdict, String reason) {
        super(reason);
        this.verdict = verdict;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }
}
