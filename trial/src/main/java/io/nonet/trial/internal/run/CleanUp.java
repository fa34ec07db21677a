package io.nonet.trial.internal.run;

import io.nonet.junit.Story;

/** Runs what follows a verdict. Whatever goes wrong in it says nothing about the jobs, and leaves their results as they are. */
final class CleanUp {
    private CleanUp() {}

    /**
     * Runs an action, and warns if it fails. Returns whether it has succeeded.
     *
     * @param what in words that follow "Nonet could not"
     */
    static boolean run(Story story, String what, Runnable action) {
        try {
            action.run();
            return true;
        } catch (RuntimeException | AssertionError e) {
            story.warn("Nonet could not " + what + ": " + Story.reason(e));
            return false;
        }
    }
}
