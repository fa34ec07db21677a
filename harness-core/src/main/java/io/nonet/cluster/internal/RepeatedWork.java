package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs tasks repeatedly, each in its own thread, until it is closed. */
public final class RepeatedWork implements AutoCloseable {
    private static final int STOP_SECONDS = 30;

    private final ScheduledExecutorService threads;
    private final List<Future<?>> repeated;

    private RepeatedWork(Duration pause, List<Runnable> tasks) {
        threads = Executors.newScheduledThreadPool(tasks.size());
        repeated = tasks.stream()
                .<Future<?>>map(
                        task -> threads.scheduleWithFixedDelay(task, 0, pause.toMillis(), TimeUnit.MILLISECONDS))
                .toList();
    }

    /**
     * Starts the tasks.
     *
     * @param pause between the end of a task and its next run
     */
    public static RepeatedWork start(Duration pause, List<Runnable> tasks) {
        return new RepeatedWork(pause, tasks);
    }

    /**
     * Checks that all tasks are still being repeated.
     *
     * @throws IllegalStateException if a task has failed; its exception is the cause
     */
    public void requireGoing() {
        for (Future<?> work : repeated) {
            // A repeated task is done only if it was cancelled or has failed.
            if (work.isDone() && !work.isCancelled()) {
                try {
                    work.get();
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof EnvironmentUnusableException unusable) {
                        throw new EnvironmentUnusableException(unusable.problem(), unusable.remedy(), unusable);
                    }
                    throw new IllegalStateException("A repeated task has failed: " + e.getCause(), e.getCause());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /** Starts no more runs; does not wait for running ones. */
    public void stop() {
        threads.shutdown();
    }

    /** Works like {@link #close}, but interrupts the running tasks. */
    public void interrupt() {
        threads.shutdownNow();
        close();
    }

    /**
     * Stops all tasks and waits for running ones. Safe to repeat.
     *
     * @throws IllegalStateException if a task has failed before; its exception is the cause
     */
    @Override
    public void close() {
        stop();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            requireGoing();
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
