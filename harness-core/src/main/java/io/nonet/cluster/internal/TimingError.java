package io.nonet.cluster.internal;

/**
 * The failure of a check that a slow connection can explain: a missed deadline, or a call without an answer. Any other
 * {@link AssertionError} counts as a violation of safety, which is never excused or repeated.
 */
public final class TimingError extends AssertionError {
    private static final long serialVersionUID = 1L;

    public TimingError(String message) {
        super(message);
    }

    /** Makes an expectation one of timing. */
    public static Runnable unless(Runnable expectation) {
        return () -> {
            try {
                expectation.run();
            } catch (AssertionError e) {
                TimingError late = new TimingError(String.valueOf(e.getMessage()));
                late.setStackTrace(e.getStackTrace());
                throw late;
            }
        };
    }
}
