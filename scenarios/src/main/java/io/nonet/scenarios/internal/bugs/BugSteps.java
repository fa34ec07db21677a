package io.nonet.scenarios.internal.bugs;

import io.nonet.client.ClientException;
import io.nonet.scenarios.workload.ClusterStory;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * The base of the tests of {@code nonet bug}, which reproduce known bugs of Consul and Nomad. The last check of each verifies the correct
 * behaviour, and so fails on a version that has the bug. All earlier checks are preconditions: if one fails, the run is inconclusive.
 *
 * <p>Maven does not run them, since the names of their classes end in neither {@code Scenario} nor {@code IT}.
 */
interface BugSteps extends ClusterStory {
    /** The check that tells a bug from its fix. */
    default void verify(String name, Runnable expectation) {
        check(name, () -> {
            try {
                expectation.run();
            } catch (AssertionError | ConditionTimeoutException e) {
                if (e.getCause() instanceof ClientException) {
                    throw e;
                }
                throw new BugShown(e);
            }
        });
    }

    default void verify(String name, ConditionFactory wait, ThrowingRunnable assertion) {
        verify(name, () -> wait.untilAsserted(assertion));
    }
}
