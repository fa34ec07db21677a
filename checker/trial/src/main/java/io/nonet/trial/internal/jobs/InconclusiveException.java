package io.nonet.trial.internal.jobs;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;

/** Something that the job has no part in went wrong, so the trial shows nothing about the job. */
public final class InconclusiveException extends RuntimeException implements Judged {
    private static final long serialVersionUID = 1L;

    public InconclusiveException(String message) {
        super(message);
    }

    @Override
    public Verdict verdict() {
        return Verdict.INCONCLUSIVE;
    }
}
