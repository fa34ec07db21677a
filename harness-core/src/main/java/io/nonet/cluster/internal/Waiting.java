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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.IgnoredException;
import org.awaitility.core.TerminalFailureException;

/**
 * Creates the Awaitility waits that Nonet uses. Unlike plain ones, they end when the thread is interrupted, for example by JUnit's
 * {@code @Timeout}.
 */
public final class Waiting {
    private Waiting() {}

    /**
     * A wait that checks at once, and then every 100 ms. If the waiting thread is interrupted, it throws a {@link TerminalFailureException},
     * even during a check, and the thread stays interrupted. The message has the last value, if the condition has any.
     *
     * @param alias what is awaited
     */
    public static ConditionFactory await(String alias) {
        LastCheck last = new LastCheck(alias);
        return Awaitility.await(alias)
                .pollDelay(Duration.ZERO)
                // Awaitility's default, which the user's tests may have changed.
                .pollInterval(Duration.ofMillis(100))
                // They may be those of the user's application.
                .dontCatchUncaughtExceptions()
                .conditionEvaluationListener(last)
                .pollExecutorService(new Checks(last))
                .failFast(() -> {
                    if (Thread.currentThread().isInterrupted()) {
                        throw last.interrupted();
                    }
                    return false;
                });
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

    /** Remembers what the last check of a wait has seen. Awaitility tells that only at a time-out of its own. */
    private static final class LastCheck implements ConditionEvaluationListener<Object> {
        private static final Pattern OF_AN_ASSERTION = Pattern.compile(
                "(?i)^assertion condition defined as a \\w+ expression in \\S+ (that uses (\\S+, )*\\S+ )?");

        private final String alias;
        private volatile Supplier<String> seen = () -> "";

        LastCheck(String alias) {
            this.alias = alias;
        }

        @Override
        public void conditionEvaluated(EvaluatedCondition<Object> check) {
            Object value = check.getValue();
            Matcher assertion = OF_AN_ASSERTION.matcher(String.valueOf(check.getDescription()));
            if (value != null && !(value instanceof Boolean)) {
                seen = () -> "; the last value was " + value;
            } else if (assertion.find()) {
                seen = () ->
                        "; the last check said: " + assertion.replaceFirst("").strip();
            } else {
                seen = () -> "";
            }
        }

        @Override
        public void exceptionIgnored(IgnoredException ignored) {
            // The interrupt itself ends the check that is under way.
            if (!Thread.currentThread().isInterrupted()) {
                seen = () -> "; the last check said: " + ignored.getThrowable().getMessage();
            }
        }

        TerminalFailureException interrupted() {
            return new TerminalFailureException("interrupted while waiting for " + alias + seen.get());
        }
    }

    /** Runs the checks of one wait, on a thread that ends soon after the last. */
    private static final class Checks extends ThreadPoolExecutor {
        private final LastCheck last;

        Checks(LastCheck last) {
            super(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), Waiting::daemon);
            this.last = last;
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
                    return last.interrupted();
                }
            };
        }
    }
}
