package io.nonet.junit;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Tells each {@link NonetCluster} of its tests that fail: Testcontainers does not, if a class's tests share the cluster. JUnit finds this
 * listener by itself.
 */
public final class NonetClusterListener implements TestExecutionListener {
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            result.getThrowable()
                    .ifPresent(failure -> NonetCluster.testFailed(test.getUniqueId(), test.getDisplayName(), failure));
        }
    }
}
