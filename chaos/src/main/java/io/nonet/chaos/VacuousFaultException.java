package io.nonet.chaos;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import java.io.Serial;

/** An injected fault had no effect in time, so checks that pass under it prove nothing. */
public final class VacuousFaultException extends FaultException implements Judged {
    @Serial
    private static final long serialVersionUID = 1L;

    public VacuousFaultException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Verdict verdict() {
        return Verdict.VACUOUS;
    }
}
