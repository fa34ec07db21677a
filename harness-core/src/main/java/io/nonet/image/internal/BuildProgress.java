package io.nonet.image.internal;

import io.nonet.cluster.internal.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Tells the user what goes on while an image is made. Thread-safe. */
public final class BuildProgress {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Consumer<String> lines;

    public BuildProgress(Consumer<String> lines) {
        this.lines = lines;
    }

    public synchronized void say(String line) {
        lines.accept("image: " + line);
    }

    /**
     * Says that a step begins, and then now and again that it goes on, until it is closed.
     *
     * @param what such as {@code pulling debian:13-slim}
     */
    public Step begin(String what) {
        say(what);
        return new Step(what);
    }

    /** A step that is under way. */
    public final class Step implements AutoCloseable {
        private final AtomicInteger reminders = new AtomicInteger();
        private final Ticker ticker;
        private volatile String state = "";

        private Step(String what) {
            ticker = new Ticker(
                    INTERVAL,
                    () -> say("still " + what + " (" + reminders.incrementAndGet() * INTERVAL.toSeconds() + " s" + state
                            + ")"));
        }

        /** Sets what the next reminder says of how far it has come. */
        public void reached(String words) {
            state = ", " + words;
        }

        @Override
        public void close() {
            ticker.close();
        }
    }
}
