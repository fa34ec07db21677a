package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.run.ControlRun;
import java.util.List;

/**
 * Tries sound jobs of Nonet's own, to tell whether a job is to blame for a failure on a version that Nonet was never tested with.
 *
 * @deprecated a {@link Trial} runs its own control
 */
@Deprecated
public final class Control {
    private Control() {}

    /**
     * For a test of your own that a job has failed: stops the job, and tries sound jobs of its kinds. Returns if they survive, and at once
     * on versions that were tested. Heal your faults and end your drains first.
     *
     * @param like the disturbances that come closest to the test
     * @param failure how the job failed, in words
     * @throws RuntimeException if they do not survive; it makes the test's run inconclusive
     */
    public static void requireSoundJobsSurvive(RunningJob job, List<Disturbance> like, String failure) {
        ControlRun.requireSoundJobsSurvive(job, like, failure);
    }
}
