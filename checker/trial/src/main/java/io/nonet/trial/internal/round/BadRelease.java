package io.nonet.trial.internal.round;

import java.time.Duration;

/**
 * Records what Nomad did with a version of a job in which one task group was broken on purpose.
 *
 * @param group the name of that group
 * @param lost how many of its old instances Nomad stopped for it
 * @param after the time from its submission to that outcome
 * @param computed the part of that time which Nonet did not wait for
 * @param wasPromotedByHand whether Nonet promoted its canaries, since Nomad called them healthy and waited for an operator
 */
public record BadRelease(
        String group,
        Defect defect,
        Outcome outcome,
        int lost,
        Duration after,
        Duration computed,
        boolean wasPromotedByHand) {
    /** How long a dying version passes its checks: twice Nomad's default {@code min_healthy_time}. */
    public static final Duration LIFETIME = Duration.ofSeconds(20);

    public enum Defect {
        NEVER_STARTS("never starts"),
        NEVER_PASSES("starts, and never answers"),
        DIES("dies " + LIFETIME.toSeconds() + " s after it has become ready");

        private final String words;

        Defect(String words) {
            this.words = words;
        }

        /** Returns a text such as {@code a version that never starts}. */
        public String version() {
            return "a version that " + words;
        }
    }

    public enum Outcome {
        /** Nomad gave it up, and went back to the old version. */
        REVERTED,
        /** Nomad gave it up, and left all as it was then. */
        STOPPED,
        /** Nomad replaced all instances. */
        ACCEPTED
    }
}
