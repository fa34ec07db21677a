package io.nonet.junit;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.StalledConnectionError;
import io.nonet.cluster.internal.TimingError;
import io.nonet.junit.internal.FailureWords;
import io.nonet.junit.internal.TestFailure;
import io.nonet.junit.internal.VacuousScenarioError;
import io.nonet.observe.Observation;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Decides whether a test's failure may be due to a stalled connection to the cluster, and so proves nothing. It watches from its creation on. */
final class StallWatch {
    private final Cluster cluster;
    private final Machines machines;
    private final Duration before;

    StallWatch(Cluster cluster, Machines machines) {
        this.cluster = cluster;
        this.machines = machines;
        this.before = machines.totalTimeStalled();
    }

    /** Returns what the test fails with. One that was only late after a stall proves nothing; any other test of a user gets a warning. */
    Throwable judge(Throwable failure, boolean isScenario) {
        // Whoever has recorded results of jobs has already judged what a stall explains.
        boolean isJudged = !cluster.timeline()
                .snapshot()
                .values(Observation.JobTried.class)
                .isEmpty();
        if (machines.totalTimeStalled().compareTo(before) <= 0 || TestFailure.isAbort(failure) || isJudged) {
            return failure;
        }

        boolean hidesViolation = Stream.of(failure.getSuppressed())
                .anyMatch(later -> later instanceof AssertionError && !isOfTiming(later));
        if (isOfTiming(failure) && !hidesViolation) {
            return new StalledConnectionError(FailureWords.reason(failure), failure);
        }
        if (!isScenario) {
            new Story(cluster.timeline()).warn(StalledConnectionError.DOUBT);
        }
        return failure;
    }

    private static boolean isOfTiming(Throwable failure) {
        return failure instanceof TimingError
                || failure instanceof VacuousScenarioError
                || failure instanceof ConditionTimeoutException
                || failure instanceof ClientException
                || failure instanceof MachineException
                || failure instanceof IOException;
    }
}
