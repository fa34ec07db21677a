package io.nonet.junit.internal;

import io.nonet.cluster.internal.ShutdownHook;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Collects the results of the JUnit tests that run while a {@code NonetCluster} is started. It gets none if JUnit's listeners are off, or
 * have another class loader, as with Quarkus. Thread-safe.
 */
public final class SeenTests implements AutoCloseable {
    private static final Set<SeenTests> OPEN = ConcurrentHashMap.newKeySet();

    /** The threads of the tests that have begun and not ended, by JUnit's ids. */
    private static final Map<String, Thread> RUNNING = new ConcurrentHashMap<>();

    private static final AtomicInteger RUNNING_PLANS = new AtomicInteger();

    /** JUnit's ids of the classes and tests that use the cluster, with which the ids of their tests begin; empty if they are unknown. */
    private final Set<String> users = ConcurrentHashMap.newKeySet();

    /** Including others that ran in parallel. */
    private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();

    private final Consumer<Throwable> onFailure;

    private SeenTests(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    /** @param failure empty if it has passed */
    private record Ended(String id, Optional<TestFailure> failure) {}

    /**
     * Follows the tests of a class.
     *
     * @param onFailure is called as soon as one of its tests has ended with an exception, perhaps twice
     */
    public static SeenTests open(Consumer<Throwable> onFailure) {
        SeenTests tests = new SeenTests(onFailure);
        OPEN.add(tests);
        return tests;
    }

    static void planStarted() {
        RUNNING_PLANS.incrementAndGet();
    }

    static void planEnded() {
        if (!ShutdownHook.isProcessEnding()) {
            RUNNING_PLANS.decrementAndGet();
        }
    }

    static void testStarted(String id) {
        RUNNING.put(id, Thread.currentThread());
    }

    static void testEnded(String id, Supplier<Optional<TestFailure>> failure) {
        RUNNING.remove(id);
        OPEN.forEach(tests -> tests.add(id, failure.get()));
    }

    public void addUser(String id) {
        users.add(id);
    }

    /** What ends while the process is being stopped says nothing about the cluster. */
    public void add(String id, Optional<TestFailure> failure) {
        if (!ShutdownHook.isProcessEnding()) {
            ended.add(new Ended(id, failure));
            if (isUser(id)) {
                failure.map(TestFailure::thrown).ifPresent(onFailure);
            }
        }
    }

    private boolean isUser(String id) {
        return users.isEmpty() || users.stream().anyMatch(id::startsWith);
    }

    /** Returns the failures of a run that ends now. The list is empty only if its tests were seen to pass. */
    public List<TestFailure> failures() {
        List<Optional<TestFailure>> results = ended.stream()
                .filter(test -> isUser(test.id()))
                .map(Ended::failure)
                .collect(Collectors.toCollection(ArrayList::new));
        if (ShutdownHook.isProcessEnding() && RUNNING_PLANS.get() > 0) {
            results.add(Optional.of(TestFailure.interrupted()));
        } else if (users.isEmpty() && RUNNING.containsValue(Thread.currentThread())) {
            // The test that stops the cluster may be failing right now.
            results.add(Optional.of(TestFailure.unseen()));
        }
        return TestFailure.ofOneRun(results);
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}
