package io.nonet.docker.internal;

import io.nonet.cluster.internal.Gateways;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when the target of a gateway closes its port, and when it opens it again. A gateway must refuse connections in between: one that
 * it accepts and then resets passes a TCP check. Thread-safe.
 */
final class TargetWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TargetWatch.class);
    private static final long PAUSE_MILLIS = 100;

    private final String name;
    private final Gateways.Target target;
    private final Listener listener;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private final AtomicBoolean hadFailedCall = new AtomicBoolean();
    private final AtomicBoolean hadSilentCall = new AtomicBoolean();

    /** By {@link System#nanoTime}. */
    private volatile Optional<Long> firstRefusal = Optional.empty();

    private boolean accepted = true;

    interface Listener {
        void changed(boolean accepts) throws IOException;
    }

    TargetWatch(String name, Gateways.Target target, Listener listener) {
        this.name = name;
        this.target = target;
        this.listener = listener;
    }

    void start() {
        var _ = thread.scheduleWithFixedDelay(this::look, PAUSE_MILLIS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    void noteFailedCall() {
        hadFailedCall.set(true);
    }

    void noteSilentCall() {
        hadSilentCall.set(true);
    }

    Optional<Duration> sinceFirstRefusal() {
        return firstRefusal.map(then -> Duration.ofNanos(System.nanoTime() - then));
    }

    /** Connects only in doubt, since the target may count its connections. */
    private void look() {
        try {
            boolean isInDoubt =
                    hadFailedCall.getAndSet(false) || !accepted || target.mayBeClosed(hadSilentCall.getAndSet(false));
            if (isInDoubt && target.accepts() != accepted) {
                accepted = !accepted;
                firstRefusal = firstRefusal.or(() -> Optional.of(System.nanoTime()));
                LOG.info(
                        "The exposed service {} {}",
                        name,
                        accepted ? "listens again" : "has closed its port, so calls to it are refused");
                listener.changed(accepted);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot look at the exposed service {}", name, e);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
