package io.nonet.trial.internal.jobs;

import io.nonet.client.ClientException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.awaitility.core.ConditionTimeoutException;

/** Runs the waits of a trial ({@code nonet try}). Each records what it waits for and for how long, and now and then what is still missing. */
public record Waits(Timeline timeline) {
    /** Time for images, slow starts, and the delays of restart and reschedule, by default 15 s and 30 s. */
    public static final Duration RECOVERY = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** After so many a wait is for a timer, and looking less often leaves the processors to the jobs. */
    private static final int QUICK_LOOKS = 10;

    private static final Duration LATER_PAUSE = Duration.ofMillis(500);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(15);

    /** Enough for the reasons of several groups. What is longer quotes a whole page that a check got. */
    private static final int LONGEST_REPORT = 1000;

    /** Says what is still missing, in words; empty if nothing is. */
    public interface Condition {
        Optional<String> missing();
    }

    /**
     * What must also be so when a wait ends, and only takes time.
     *
     * @param limit how much longer the wait may take for it, as long as its own condition holds
     */
    record Proof(Duration limit, Condition condition) {
        static final Proof NONE = new Proof(Duration.ZERO, Optional::empty);
    }

    /** A condition that needs no words besides those of its wait. */
    public static Condition that(BooleanSupplier holds) {
        return () -> holds.getAsBoolean() ? Optional.empty() : Optional.of("");
    }

    /** Waits for something that the job does. Returns what was still missing at the limit; empty if the condition held. */
    public Optional<String> until(String what, Duration limit, Condition condition) {
        return until(what, limit, Duration.ZERO, condition);
    }

    /**
     * Works like the overload above, but for a condition that must then hold for some time.
     *
     * @throws InconclusiveException if the agents did not answer at the limit
     */
    public Optional<String> until(String what, Duration limit, Duration stableFor, Condition condition) {
        long now = timeline.nanos();
        return until(what, limit, stableFor, () -> now, condition, Proof.NONE);
    }

    /** @param lastChange when somebody who has watched for longer last saw a change; the time since then counts as stable */
    Optional<String> until(
            String what,
            Duration limit,
            Duration stableFor,
            LongSupplier lastChange,
            Condition condition,
            Proof proof) {
        Duration total = limit.plus(stableFor).plus(proof.limit());
        long overtime = proof.limit().isZero()
                ? Long.MAX_VALUE
                : timeline.nanos() + limit.plus(stableFor).toNanos();
        return new Story(timeline).await("wait until " + what, total, () -> {
            Poll poll = new Poll(condition, proof, stableFor, lastChange);
            try {
                Polling.await(what, total.plus(PAUSE))
                        .pollInterval((count, last) -> count > QUICK_LOOKS && !limit.isZero() ? LATER_PAUSE : PAUSE)
                        .pollInSameThread()
                        .dontCatchUncaughtExceptions()
                        .until(() -> poll.holds() || poll.lastMissing > overtime);
            } catch (ConditionTimeoutException expected) {
                // The poll knows what was missing.
            }
            // What an interrupted look has missed says nothing about the job.
            requireNotInterrupted();
            if (poll.unanswered) {
                throw new InconclusiveException(timedOut(what, total, poll.missing));
            }
            return poll.hasHeld ? Optional.empty() : Optional.of(poll.missing);
        });
    }

    /**
     * Waits for something that the job has no part in, such as an election.
     *
     * @throws InconclusiveException at the limit
     */
    public void forCluster(String what, Duration limit, Condition condition) {
        until(what, limit, condition).ifPresent(missing -> {
            throw new InconclusiveException(timedOut(what, limit, missing));
        });
    }

    /** Lets some time pass, as while a fault is held. */
    public void hold(String what, Duration time) {
        if (!time.isZero()) {
            until(what, Duration.ZERO, time, () -> Optional.of(""));
        }
    }

    /** Throws an {@link InconclusiveException} if the thread is interrupted, which it then stays. */
    public static void requireNotInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new InconclusiveException("interrupted");
        }
    }

    private static String timedOut(String what, Duration limit, String missing) {
        return "Nonet waited in vain for " + limit.toSeconds() + " s until " + what
                + (missing.isEmpty() ? "" : ": " + missing);
    }

    private final class Poll {
        private final Condition condition;
        private final Proof proof;
        private final Duration stableFor;
        private final LongSupplier lastChange;
        private long lastMissing;
        private long lastReport = timeline.nanos();
        private String missing = "";
        private boolean unanswered;
        private boolean hasHeld;

        Poll(Condition condition, Proof proof, Duration stableFor, LongSupplier lastChange) {
            this.proof = proof;
            this.lastChange = lastChange;
            this.condition = condition;
            this.stableFor = stableFor;
        }

        boolean holds() {
            Optional<String> now = look();
            if (now.isPresent()) {
                lastMissing = timeline.nanos();
            } else {
                now = proof.condition().missing();
            }
            if (now.isEmpty()) {
                hasHeld = timeline.since(Math.max(lastMissing, lastChange.getAsLong()))
                                .compareTo(stableFor)
                        >= 0;
                return hasHeld;
            }
            missing = now.get();
            if (!missing.isEmpty() && timeline.since(lastReport).compareTo(BETWEEN_REPORTS) > 0) {
                lastReport = timeline.nanos();
                String redacted = unanswered
                        ? "an agent does not answer yet"
                        : timeline.redaction().apply(missing);
                timeline.record(new LogLine("nonet", "wait", MessageText.shortened(redacted, LONGEST_REPORT)));
            }
            return false;
        }

        private Optional<String> look() {
            try {
                unanswered = false;
                return condition.missing();
            } catch (ClientException | NoAgreedLeaderException e) {
                if (e instanceof ClientException call) {
                    call.throwIfIncompleteAnswer();
                }
                unanswered = true;
                return Optional.of(FailureWords.reason(e));
            }
        }
    }
}
