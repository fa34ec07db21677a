package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.junit.Story;
import io.nonet.scenarios.workload.JobTimes;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/** Waits until a user's job is healthy. */
final class JobWaits {
    /** Time for images, slow starts, and the delays of restart and reschedule, by default 15 s and 30 s. */
    static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    private JobWaits() {}

    /** How long a job may take to start: as long as its file allows, but at least as long as a recovery. */
    static Duration startLimit(JobSpec job) {
        return Collections.max(List.of(RECOVERY_TIMEOUT, new JobTimes(job).startLimit()));
    }

    /** Waits until the whole job is healthy, within its {@link #startLimit}, and stays so until its checks would have noticed a failure. */
    static void awaitStarted(RunningJob job, int count, Runnable beforeEachCheck) {
        awaitHealthy(job, count, startLimit(job.spec()), new JobTimes(job.spec()).look(), beforeEachCheck);
    }

    /**
     * Waits until this number of allocations is healthy, and no other runs.
     *
     * @param limit how long that may take
     * @param stableFor how long it must then stay so
     * @param beforeEachCheck ends the wait if it throws
     * @throws AssertionError after the limit, with the last state
     */
    static void awaitHealthy(RunningJob job, int count, Duration limit, Duration stableFor, Runnable beforeEachCheck) {
        awaitWithCount(count, "healthy allocations", limit, stableFor, () -> {
            beforeEachCheck.run();
            assertThat(job).hasHealthyAllocations(count).withoutOverlap();
        });
    }

    /** Waits longer and checks less often for many allocations: Nomad starts four a second on two cores, and checks slow it down. */
    private static void awaitWithCount(
            int count, String what, Duration limit, Duration stableFor, ThrowingRunnable assertion) {
        try {
            Polling.await(what, limit.plus(stableFor).plusSeconds(count))
                    .pollInterval(Duration.ofMillis(25 + 5L * count))
                    .during(stableFor)
                    .untilAsserted(assertion);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(Story.reason(e), e);
        }
    }
}
