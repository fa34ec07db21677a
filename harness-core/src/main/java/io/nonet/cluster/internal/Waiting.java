package io.nonet.cluster.internal;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.TerminalFailureException;

/** Begins all of Nonet's waits, so that each ends at an interrupt, such as that of JUnit's {@code @Timeout}. Awaitility itself goes on. */
public final class Waiting {
    private Waiting() {}

    /**
     * A wait that checks at once, and then every 100 ms. If the waiting thread is interrupted, it throws a {@link TerminalFailureException},
     * even during a check, and the thread stays interrupted.
     *
     * @param alias what is awaited
     */
    public static ConditionFactory await(String alias) {
        String interrupted = "interrupted while waiting for " + alias;
        return Awaitility.await(alias)
                .pollDelay(Duration.ZERO)
                // Awaitility's default, which the user's tests may have changed.
                .pollInterval(Duration.ofMillis(100))
                // They may be those of the user's application.
                .dontCatchUncaughtExceptions()
                .pollExecutorService(new Checks(interrupted))
                .failFast(interrupted, () -> Thread.currentThread().isInterrupted());
    }

    /** Does work that must not be left half done, such as a removal. It runs on another thread, which no interrupt reaches. */
    public static <T> T uninterruptibly(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, task -> daemon(task).start())
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : e;
        }
    }

    public static void uninterruptibly(Runnable work) {
        uninterruptibly(() -> {
            work.run();
            return true;
        });
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "nonet-wait");
        thread.setDaemon(true);
        return thread;
    }

    /** Runs the checks of one wait, on a thread that ends soon after the last. */
    private static final class Checks extends ThreadPoolExecutor {
        private final String interrupted;

        Checks(String interrupted) {
            super(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), Waiting::daemon);
            this.interrupted = interrupted;
        }

        @Override
        protected <T> RunnableFuture<T> newTaskFor(Callable<T> check) {
            return new FutureTask<>(check) {
                @Override
                public T get() throws ExecutionException {
                    try {
                        return super.get();
                    } catch (InterruptedException e) {
                        throw giveUp();
                    }
                }

                @Override
                public T get(long limit, TimeUnit unit) throws ExecutionException, TimeoutException {
                    try {
                        return super.get(limit, unit);
                    } catch (InterruptedException e) {
                        throw giveUp();
                    }
                }

                private TerminalFailureException giveUp() {
                    cancel(true);
                    Thread.currentThread().interrupt();
                    return new TerminalFailureException(interrupted);
                }
            };
        }
    }
}
