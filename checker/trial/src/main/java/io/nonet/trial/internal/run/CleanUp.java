package io.nonet.trial.internal.run;

import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.Notes;

/**
 * Runs the clean-up steps that follow a job's verdict. Whatever goes wrong in it says nothing about the jobs, and leaves their results as
 * they are.
 */
final class CleanUp {
    private CleanUp() {}

    /**
     * Runs an action, and warns if it fails. Returns whether it has succeeded.
     *
     * @param what in words that follow "Nonet could not"
     */
    static boolean run(Timeline timeline, String what, Runnable action) {
        try {
            action.run();
            return true;
        } catch (RuntimeException | AssertionError e) {
            Notes.incident(timeline, "Nonet could not " + what + ": " + FailureWords.reason(e));
            return false;
        }
    }
}
