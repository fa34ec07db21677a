package io.nonet.trial.internal.jobs;

import io.nonet.client.ClientException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;

/** The waits of a trial. Each records what it waits for and for how long, and now and then what is still missing. */
public record Waits(Timeline timeline) {
    /** Time for images, slow starts, and the delays of restart and reschedule, by default 15 s and 30 s. */
    public static final Duration RECOVERY = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(15);
    private static final int LONGEST_REPORT = 300;

    /** Says what is still missing, in words; empty if nothing is. */
    public interface Condition {
        Optional<String> missing();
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
     * The same for a condition that must then hold for some time.
     *
     * @throws InconclusiveException if the agents did not answer at the limit
     */
    public Optional<String> until(String what, Duration limit, Duration stableFor, Condition condition) {
        Duration total = limit.plus(stableFor);
        return new Story(timeline).await("wait until " + what, total, () -> {
            Poll poll = new Poll(condition, stableFor);
            try {
                Polling.await(what, total.plus(PAUSE))
                        .pollInterval(PAUSE)
                        .pollInSameThread()
                        .dontCatchUncaughtExceptions()
                        .until(poll::holds);
                return Optional.empty();
            } catch (ConditionTimeoutException e) {
                if (poll.unanswered) {
                    throw new InconclusiveException(timedOut(what, total, poll.missing));
                }
                return poll.hasHeld ? Optional.empty() : Optional.of(poll.missing);
            }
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

    private static String timedOut(String what, Duration limit, String missing) {
        return "Nonet waited in vain for " + limit.toSeconds() + " s until " + what
                + (missing.isEmpty() ? "" : ": " + missing);
    }

    private final class Poll {
        private final Condition condition;
        private final Duration stableFor;
        private long lastMissing = timeline.nanos();
        private long lastReport = timeline.nanos();
        private String missing = "";
        private boolean unanswered;
        private boolean hasHeld;

        Poll(Condition condition, Duration stableFor) {
            this.condition = condition;
            this.stableFor = stableFor;
        }

        boolean holds() {
            Optional<String> now = look();
            if (now.isEmpty()) {
                hasHeld = timeline.since(lastMissing).compareTo(stableFor) >= 0;
                return hasHeld;
            }
            missing = now.get();
            lastMissing = timeline.nanos();
            if (!missing.isEmpty() && timeline.since(lastReport).compareTo(BETWEEN_REPORTS) > 0) {
                lastReport = lastMissing;
                String redacted = timeline.redaction().apply(missing);
                timeline.record(new LogLine("nonet", "wait", Phrases.shortened(redacted, LONGEST_REPORT)));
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
                return Optional.of(Story.reason(e));
            }
        }
    }
}
