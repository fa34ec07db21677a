package io.nonet.chaos;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import java.io.Serial;

/** The cluster does not support this fault. The message says why; nothing was changed. */
public final class UnsupportedFaultException extends RuntimeException implements Judged {
    @Serial
    private static final long serialVersionUID = 1L;

    public UnsupportedFaultException(String message) {
        super(message);
    }

    @Override
    public Verdict verdict() {
        return Verdict.UNSUPPORTED;
    }
}
