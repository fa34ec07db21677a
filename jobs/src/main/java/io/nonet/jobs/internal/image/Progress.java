package io.nonet.jobs.internal.image;

import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a long step, such as an image pull, without a time limit, and reports its progress now and then. */
final class Progress {
    private static final Duration SHORTEST_GAP = Duration.ofSeconds(2);
    private static final Duration LONGEST_GAP = Duration.ofSeconds(30);

    private final Timeline timeline;
    private final long start;
    private volatile String latest = "";
    private Duration next = SHORTEST_GAP;

    private Progress(Timeline timeline) {
        this.timeline = timeline;
        this.start = timeline.nanos();
    }

    /** @param work is given whom to tell each advance */
    static <T> T step(Timeline timeline, String description, Function<Consumer<String>, T> work) {
        Progress progress = new Progress(timeline);
        return new Story(timeline).step(description, () -> {
            RepeatedWork reports =
                    RepeatedWork.start(Duration.ofMillis(250), List.of(() -> progress.report(description)));
            try (reports) {
                return work.apply(words -> progress.latest = words);
            }
        });
    }

    /** The gaps grow, so that a long step does not fill the screen. */
    private void report(String description) {
        Duration now = timeline.since(start);
        if (now.compareTo(next) >= 0) {
            Duration gap = SHORTEST_GAP.plus(now.dividedBy(4));
            next = now.plus(gap.compareTo(LONGEST_GAP) < 0 ? gap : LONGEST_GAP);
            timeline.record(new LogLine("nonet", "image", description + (latest.isEmpty() ? "" : ": " + latest)));
        }
    }
}
