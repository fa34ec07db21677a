package io.nonet.histories.internal.judge;

import io.nonet.histories.internal.history.Model;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Says which judge decides each kind of history. */
public final class Judges {
    private Judges() {}

    /**
     * The judge for a model. If keys were left out of the history, its best result is {@link Ruling#UNKNOWN}.
     *
     * @param lockDelay how long a process may believe that it holds a lock after another one has got it
     */
    public static Judge of(Model model, Duration lockDelay) {
        return complete(
                switch (model) {
                    case REGISTER -> new RegisterJudge();
                    case LOCK -> new LockJudge(lockDelay);
                    case SET -> new SetJudge();
                    case QUEUE -> new QueueJudge(false);
                    case WATCH -> new WatchJudge();
                });
    }

    static Judge complete(Judge judge) {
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

    /** The judge for a queue with at-least-once delivery: repeated deliveries are counted, but are not violations. */
    public static Judge ofQueueAtLeastOnce() {
        return Judges.complete(new QueueJudge(true));
    }
}
