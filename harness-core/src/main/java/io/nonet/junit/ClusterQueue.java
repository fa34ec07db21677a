package io.nonet.junit;

import io.nonet.junit.internal.NotPassed;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue in which parallel tests wait to use a cluster one after the other. It is no lock, because a test may end on another thread than
 * it began on. Thread-safe.
 */
final class ClusterQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterQueue.class);
    private static final String JUNIT_WORKER = "org.junit.platform.engine.support.hierarchical.";
    private static final int SECONDS_BETWEEN_NOTES = 30;

    /** A thread that has just been woken still looks as if it waited. */
    private static final int LOOKS_FOR_A_DEADLOCK = 3;

    private final Semaphore free = new Semaphore(1, true);
    private volatile String user = "another test";

    /**
     * Waits for the turn of a test, and logs for whom.
     *
     * @return false if it would never come, since the cluster's user waits for this test
     * @throws NotPassed at an interrupt
     */
    boolean take(String test) {
        int stuck = 0;
        for (int second = 1; !takeWithin(Duration.ofSeconds(1)); second++) {
            if (Thread.currentThread().isInterrupted()) {
                throw new NotPassed(
                        Verdict.INCONCLUSIVE, "interrupted while waiting for the cluster that " + user + " uses");
            }
            stuck = noTestCanGoOn() ? stuck + 1 : 0;
            if (stuck == LOOKS_FOR_A_DEADLOCK) {
                return false;
            }
            if (second % SECONDS_BETWEEN_NOTES == 0) {
                LOG.info("{} has waited {} s for the cluster that {} uses", test, second, user);
            }
        }
        user = test;
        return true;
    }

    /** Takes the turn if it comes in time, and before an interrupt. */
    boolean takeWithin(Duration limit) {
        try {
            return free.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void release() {
        free.release();
    }

    /** Why {@link #take} has given up. */
    String deadlock(String test) {
        return test + " needs the cluster that " + user + " holds, and that cannot end before it:"
                + " they run in parallel and need the same @ResourceLock or thread, or one is within the other.";
    }

    /** A class holds its cluster from its set-up on, and JUnit knows nothing of that when it hands out its locks and threads. */
    private static boolean noTestCanGoOn() {
        Map<Thread, StackTraceElement[]> workers = new HashMap<>(Thread.getAllStackTraces());
        workers.values()
                .removeIf(stack ->
                        Stream.of(stack).noneMatch(frame -> frame.getClassName().startsWith(JUNIT_WORKER)));
        return workers.containsKey(Thread.currentThread())
                && workers.entrySet().stream().allMatch(worker -> waitsForATest(worker.getKey(), worker.getValue()));
    }

    private static boolean waitsForATest(Thread thread, StackTraceElement[] stack) {
        String caller = Stream.of(stack)
                .map(StackTraceElement::getClassName)
                .filter(name -> !name.startsWith("java.") && !name.startsWith("jdk."))
                .findFirst()
                .orElse("");
        return caller.equals(ClusterQueue.class.getName())
                || (caller.startsWith("org.junit.platform.") && thread.getState() != Thread.State.RUNNABLE);
    }
}
