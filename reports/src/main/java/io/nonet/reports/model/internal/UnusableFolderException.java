package io.nonet.reports.model.internal;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import io.nonet.support.internal.FileErrors;

/** A folder of runs, or a file in it, can't be read or written. The message says what to do about it. */
public final class UnusableFolderException extends RuntimeException implements Judged {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception for a problem that did not come from the file system.
     *
     * @param remedy what to do, as a sentence
     */
    public UnusableFolderException(String problem, String remedy) {
        super(problem + "\n  What to do: " + remedy);
    }

    /**
     * Creates the exception for a failure of the file system.
     *
     * @param problem what can't be done, and where
     * @param remedy what to do, as a sentence
     * @param cause an {@link java.io.IOException} or {@link java.io.UncheckedIOException}
     */
    public UnusableFolderException(String problem, String remedy, Exception cause) {
        super(problem + ": " + FileErrors.reason(cause) + "\n  What to do: " + remedy, cause);
    }

    @Override
    public Verdict verdict() {
        return Verdict.UNSUPPORTED;
    }
}
