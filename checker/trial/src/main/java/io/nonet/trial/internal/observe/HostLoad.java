package io.nonet.trial.internal.observe;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.observe.Timeline;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Trouble;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Tells whether the host is too busy to judge a job on, by timing a small, fixed amount of work again and again. It goes by the response
 * times of a baseline that is known to work. Not thread-safe.
 */
final class HostLoad {
    /** As much as the relay's control does. */
    private static final Duration WORK = Duration.ofMillis(20);
    /** So many in a row: the start of a job takes the processors for a moment, too. */
    private static final int SAMPLES = 10;

    /** A database waits as long before it acknowledges a write. */
    private static final Duration LONGEST_SAVE = Duration.ofSeconds(2);

    private final Deque<Sample> latest = new ArrayDeque<>();
    /** For all samples together. */
    private final Duration tooLong;

    /** @param end on the timeline */
    private record Sample(Relay.Work work, long end) {}

    private HostLoad(Duration tooLong) {
        this.tooLong = tooLong;
    }

    /** For the relay's work, which may take fifteen times what it needs: a request fails after so long. */
    static HostLoad ofCluster() {
        return new HostLoad(Limits.DEFAULT.requestTimeout());
    }

    /** For {@link #workHere}, which may take twice that: Nonet's clients need little time, and do not slow a job down. */
    static HostLoad ofNonet() {
        return new HostLoad(Limits.DEFAULT.requestTimeout().multipliedBy(2));
    }

    /** The relay's work in Nonet's own process, which has other processors than the containers, or another share of them. */
    static Relay.Work workHere(Timeline timeline) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begin = timeline.nanos();
        long used = threads.getCurrentThreadCpuTime();
        while (threads.getCurrentThreadCpuTime() - used < WORK.toNanos()) {
            Thread.onSpinWait();
        }
        return new Relay.Work(WORK, timeline.since(begin), Duration.ZERO);
    }

    /**
     * Takes one more time. If the host is too busy, returns since when and until when that has slowed the work.
     *
     * @param now on the timeline
     */
    Optional<Trouble> add(Relay.Work work, long now) {
        if (work.toSave().compareTo(LONGEST_SAVE) > 0) {
            return Optional.of(new Trouble(
                    "a sound control beside it waited " + Phrases.seconds(work.toSave()) + " for the disk",
                    now - work.toSave().plus(work.taken()).toNanos(),
                    now,
                    false));
        }
        latest.addLast(new Sample(work, now));
        if (latest.size() > SAMPLES) {
            latest.removeFirst();
        }
        Duration needed = latest.stream().map(one -> one.work().needed()).reduce(Duration.ZERO, Duration::plus);
        Duration taken = latest.stream().map(one -> one.work().taken()).reduce(Duration.ZERO, Duration::plus);
        if (taken.compareTo(tooLong) <= 0) {
            return Optional.empty();
        }
        List<Sample> slow = latest.stream()
                .filter(one -> one.work().taken().compareTo(tooLong.dividedBy(SAMPLES)) >= 0)
                .toList();
        return Optional.of(new Trouble(
                "a sound control beside it took " + Phrases.seconds(taken) + " for work of " + Phrases.seconds(needed),
                slow.get(0).end() - slow.get(0).work().taken().toNanos(),
                slow.getLast().end(),
                false));
    }
}
