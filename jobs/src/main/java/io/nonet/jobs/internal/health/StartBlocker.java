package io.nonet.jobs.internal.health;

import java.time.Duration;

/**
 * The reasons that can keep a job from starting, and for each whether to give up waiting for the job. Other classes only detect blockers,
 * and this enum decides. Most blockers are guesses, which end a wait early only if the caller has set no time limit.
 */
public enum StartBlocker {
    /** Nomad has stopped, paused or given up the job, or will try again only after the wait's limit. */
    FINAL(Limit.OF_CALLER, 0),
    /** Nomad has nothing under way for what is missing. Its watchers of deployments and drains act in batches, about once a second. */
    NO_PLAN(Limit.OF_CALLER, 4),
    /** The clients lack room, or are ineligible. */
    NO_ROOM(Limit.OF_FILE, 4),
    /** No client has the metadata that a constraint asks for. A client tells the servers of new ones within 10 s. */
    NO_METADATA(Limit.OF_FILE, 15),
    /** A template waits for data that no task could write. */
    NO_DATA(Limit.OF_FILE, 0),
    /** A task has failed, or was killed by its check, again and again. Nomad goes on trying. */
    REPEATED_FAILURE(Limit.OF_FILE, 0),
    /** A task has failed again and again beside other tasks, which may look healthy before they have prepared what this one needs. */
    FAILURE_AMONG_OTHERS(Limit.OF_FILE, 60),
    /** A copy runs on a machine that a fault has cut off. */
    ISOLATED_COPY(Limit.OF_FILE, 45),
    /** An idle task does not fit its check. */
    MISMATCH(Limit.OF_FILE, 10),
    /** An idle task does not fit its check, in a way that some programs pass through. */
    LIKELY_MISMATCH(Limit.USUAL, 30),
    /** A task answers its check with one error. */
    SAME_ERROR(Limit.USUAL, 60);

    /** Who has said how long a wait may take. Each weighs more than the one before. */
    public enum Limit {
        USUAL,
        /** The job's file has a {@code healthy_deadline}, so its start may be slow. That excuses no failure. */
        OF_FILE,
        /** The test has given the wait a limit. It may be about to supply what is missing. */
        OF_CALLER
    }

    private final Limit strongestOverruled;
    private final long seconds;

    StartBlocker(Limit strongestOverruled, long seconds) {
        this.strongestOverruled = strongestOverruled;
        this.seconds = seconds;
    }

    /** Whether it ends a wait after it has lasted for so long. */
    public boolean endsWait(Duration lasted, Limit limit) {
        return limit.compareTo(strongestOverruled) <= 0 && lasted.toSeconds() >= seconds;
    }
}
