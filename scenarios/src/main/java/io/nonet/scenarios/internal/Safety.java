package io.nonet.scenarios.internal;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/** Runs checks of safety properties that hold only after a wait, such as that each server gets every write. */
public final class Safety {
    private Safety() {}

    /**
     * An expectation that waits for an assertion. If the time runs out and the assertion has seen a wrong answer, it fails with the last of
     * these. A mere time-out would count as slowness.
     */
    public static Runnable within(ConditionFactory wait, ThrowingRunnable assertion) {
        return () -> {
            AtomicReference<Optional<AssertionError>> violation = new AtomicReference<>(Optional.empty());
            try {
                wait.untilAsserted(() -> {
                    try {
                        assertion.run();
                    } catch (AssertionError e) {
                        violation.set(Optional.of(e));
                        throw e;
                    }
                });
            } catch (ConditionTimeoutException late) {
                throw requireNonNull(violation.get()).orElseThrow(() -> late);
            }
        };
    }
}
