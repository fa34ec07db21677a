package io.nonet.trial.internal.observe;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.observe.Timeline;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Tells from the times of a sound control whether a host is too busy to judge a job on. Not thread-safe. */
public final class HostLoad {
    /** As much as the relay's control does. */
    private static final Duration WORK = Duration.ofMillis(20);
    /** So many in a row: the start of a job takes the processors for a moment, too. */
    private static final int SAMPLES = 10;

    /** A database waits as long before it acknowledges a write. */
    private static final Duration LONGEST_SAVE = Duration.ofSeconds(2);

    private final Deque<Relay.Work> latest = new ArrayDeque<>();
    /** For all samples together. */
    private final Duration tooLong;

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

    /** Measures the cluster's host now, where nobody has watched. Returns words if it is too busy. */
    public static Optional<String> measure(Cluster cluster) {
        HostLoad load = ofCluster();
        try (Relay relay = Relay.start(cluster)) {
            return Stream.generate(relay::work)
                    .limit(SAMPLES)
                    .flatMap(work -> work.flatMap(load::add).stream())
                    .findFirst();
        } catch (ConditionTimeoutException | MachineException e) {
            return Optional.of("a sound control beside it did not start either");
        }
    }

    /** The same work in Nonet's own process, which has other processors than the containers, or another share of them. */
    static Relay.Work workHere(Timeline timeline) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begin = timeline.nanos();
        long used = threads.getCurrentThreadCpuTime();
        while (threads.getCurrentThreadCpuTime() - used < WORK.toNanos()) {
            Thread.onSpinWait();
        }
        return new Relay.Work(WORK, timeline.since(begin), Duration.ZERO);
    }

    /** Takes one more time. Returns words if the host is too busy. */
    Optional<String> add(Relay.Work work) {
        if (work.toSave().compareTo(LONGEST_SAVE) > 0) {
            return Optional.of("a sound control beside it waited " + Phrases.seconds(work.toSave()) + " for the disk");
        }
        latest.addLast(work);
        if (latest.size() > SAMPLES) {
            latest.removeFirst();
        }
        Duration needed = latest.stream().map(Relay.Work::needed).reduce(Duration.ZERO, Duration::plus);
        Duration taken = latest.stream().map(Relay.Work::taken).reduce(Duration.ZERO, Duration::plus);
        return taken.compareTo(tooLong) > 0
                ? Optional.of("a sound control beside it took " + Phrases.seconds(taken) + " for work of "
                        + Phrases.seconds(needed))
                : Optional.empty();
    }
}
