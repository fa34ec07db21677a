package io.nonet.client.internal;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Cancels what the current thread reads from, if that is interrupted before the watch is closed. Sockets and pipes ignore interrupts. */
public final class InterruptWatch implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 200;
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "nonet-interrupts");
        thread.setDaemon(true);
        return thread;
    });

    private final Future<?> checks;

    /** @param cancel is called on another thread, perhaps more than once */
    public InterruptWatch(Runnable cancel) {
        Thread reader = Thread.currentThread();
        checks = TIMER.scheduleWithFixedDelay(
                () -> {
                    if (reader.isInterrupted()) {
                        cancel.run();
                    }
                },
                INTERVAL_MILLIS,
                INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        checks.cancel(false);
    }
}
