package io.nonet.junit.internal;

import io.nonet.observe.Judged;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Verdict;

/**
 * A scenario proves nothing, even if its checks pass, because its fault had no effect or there was too little traffic.
 *
 * <p>JUnit counts this as a failure; the run's verdict is {@link io.nonet.observe.Verdict#VACUOUS}.
 */
public final class VacuousScenarioError extends AssertionError implements Judged {
    private static final long serialVersionUID = 1L;

    public VacuousScenarioError(String premise, Throwable cause) {
        super(
                "This run " + RunFinished.PROVES_NOTHING + ", because its precondition '" + premise + "' did not hold: "
                        + FailureWords.reason(cause),
                cause);
    }

    @Override
    public Verdict verdict() {
        return Verdict.VACUOUS;
    }
}
