package io.nonet.chaos.internal.judge;

import io.nonet.chaos.internal.history.History;
import io.nonet.chaos.internal.history.Model;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Checks a recorded history of client calls for a consistency guarantee, such as linearizability. */
@FunctionalInterface
public interface Judge {
    /**
     * Judges the operations of a history; keys that were left out of it are ignored.
     *
     * @param budget used only by judges that compare operations with each other again and again; when it is used up, the result is
     *     {@link Ruling#UNKNOWN}, unless a violation was found
     */
    Judgement judge(History history, Budget budget);

    /**
     * The judge for a model. If keys were left out of the history, its best result is {@link Ruling#UNKNOWN}.
     *
     * @param lockDelay how long a process may believe that it holds a lock after another one has got it
     */
    static Judge of(Model model, Duration lockDelay) {
        return complete(
                switch (model) {
                    case REGISTER -> new RegisterJudge();
                    case LOCK -> new LockJudge(lockDelay);
                    case SET -> new SetJudge();
                    case QUEUE -> new QueueJudge(false);
                    case WATCH -> new WatchJudge();
                });
    }

    /** The judge for a queue with at-least-once delivery: repeated deliveries are counted, but are not violations. */
    static Judge ofQueueAtLeastOnce() {
        return complete(new QueueJudge(true));
    }

    private static Judge complete(Judge judge) {
        return (history, budget) -> {
            try {
                Judgement judged = judge.judge(history, budget);
                if (judged.ruling() != Ruling.OK || history.unjudged().isEmpty()) {
                    return judged;
                }
                String left =
                        String.join(", ", history.unjudged().stream().sorted().toList());
                String reason = "some keys could not be judged; the others: " + judged.reason() + "; left out: " + left;
                return new Judgement(Ruling.UNKNOWN, reason, List.of(), judged.figures());
            } catch (OutOfMemoryError e) {
                String reason = "out of memory: judging needs more than the %d MiB that Java may use here"
                        .formatted(Runtime.getRuntime().maxMemory() >> 20);
                return new Judgement(Ruling.UNKNOWN, reason, List.of(), Map.of("operations", (long)
                        history.operations().size()));
            }
        };
    }
}
