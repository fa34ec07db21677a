package io.nonet.pipeline.internal.read;

import io.nonet.junit.internal.FailureWords;
import io.nonet.trial.internal.finding.FindingType;

/** Signals that one job was rejected before Nomad has parsed it. The other jobs go on. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public final FindingType type;

    Refusal(FindingType type, String reason) {
        super(reason);
        this.type = type;
    }

    Refusal(FindingType type, RuntimeException cause) {
        super(FailureWords.reason(cause), cause);
        this.type = type;
    }
}
