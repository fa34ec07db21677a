package io.nonet.observe.internal;

import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Timeline;
import java.time.Duration;

/** Tells the user what a long wait is waiting for. Not thread-safe. */
public final class WaitNotice {
    /** A server that was down gets its vote back after 10 s, so a wait of this length is worth a word. */
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Timeline timeline;
    private final Duration limit;
    private final long start;
    private long lastNotice;

    /** Creates a notice for a wait that begins now. */
    public WaitNotice(Timeline timeline, Duration limit) {
        this.timeline = timeline;
        this.limit = limit;
        this.start = timeline.nanos();
        this.lastNotice = start;
    }

    /** Call it at each check. It records the problem every 15 s. */
    public void update(String problem) {
        if (timeline.since(lastNotice).compareTo(INTERVAL) >= 0) {
            lastNotice = timeline.nanos();
            timeline.record(new LogLine(
                    "nonet",
                    "wait",
                    problem + " (" + timeline.since(start).toSeconds() + " s of " + limit.toSeconds() + " s)"));
        }
    }
}
