package io.nonet.junit.internal;

import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.opentest4j.TestAbortedException;

/**
 * Tells each {@code NonetCluster} how its tests end: Testcontainers does not, if a class's tests share the cluster. JUnit finds this
 * listener by itself.
 */
public final class NonetClusterListener implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        SeenTests.planStarted();
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        SeenTests.planEnded();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            SeenTests.testStarted(test.getUniqueId());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getThrowable().isPresent()) {
            ended(test, result.getThrowable());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        ended(test, Optional.of(new TestAbortedException(reason)));
    }

    private static void ended(TestIdentifier test, Optional<Throwable> thrown) {
        SeenTests.testEnded(
                test.getUniqueId(),
                () -> thrown.map(failure -> new TestFailure(test.getDisplayName(), classOf(test), failure)));
    }

    private static Class<?> classOf(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getJavaClass();
        }
        return source instanceof ClassSource type ? type.getJavaClass() : Object.class;
    }
}
