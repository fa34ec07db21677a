package io.nonet.cluster.internal;

import io.nonet.observe.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds the checks that the JUnit extension runs at the end of each test on a cluster, such as that no task has crashed. A cluster has one
 * test at a time. Thread-safe.
 */
public final class LateChecks implements AutoCloseable {
    private static final Map<String, LateChecks> BY_CLUSTER = new ConcurrentHashMap<>();

    private final String cluster;
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    /** The checks of the class that has set the cluster up. */
    private final Optional<LateChecks> outer;

    private final List<Supplier<List<Finding>>> gaps = new CopyOnWriteArrayList<>();
    private final boolean runsChecks;

    /** Fails by throwing. */
    public interface Check {
        /** Looks once. If that is the last look, it waits until it knows. */
        void run(boolean isLast);
    }

    private LateChecks(String cluster, boolean runsChecks) {
        this.cluster = cluster;
        this.runsChecks = runsChecks;
        this.outer = of(cluster);
    }

    /** Takes the cluster's checks from now on. */
    public static LateChecks open(String cluster) {
        return register(new LateChecks(cluster, true));
    }

    /** Takes only the gaps, for a cluster whose tests Nonet does not see end one by one. */
    public static LateChecks openForGaps(String cluster) {
        return register(new LateChecks(cluster, false));
    }

    private static LateChecks register(LateChecks opened) {
        BY_CLUSTER.put(opened.cluster, opened);
        return opened;
    }

    /** Empty if nobody would run a check. */
    public static Optional<LateChecks> of(String cluster) {
        return Optional.ofNullable(BY_CLUSTER.get(cluster)).filter(found -> found.runsChecks);
    }

    /** Adds a search for what keeps the cluster's test from passing, although nothing has failed. Does nothing outside a test. */
    public static void addGaps(String cluster, Supplier<List<Finding>> search) {
        Optional.ofNullable(BY_CLUSTER.get(cluster)).ifPresent(found -> found.gaps.add(search));
    }

    /** Runs those searches, and the ones of the class's set-up. */
    public List<Finding> gaps() {
        return Stream.concat(
                        outer.map(LateChecks::gaps).orElse(List.of()).stream(),
                        gaps.stream().flatMap(search -> search.get().stream()))
                .distinct()
                .toList();
    }

    /** Adds one for the end of this test. One of a class's set-up runs after each of its tests, and for the last time after the class. */
    public void add(Check check) {
        checks.add(check);
    }

    /** A check that has failed does not run again. */
    public void run() {
        run(true);
    }

    private void run(boolean isLast) {
        outer.ifPresent(ofClass -> ofClass.run(false));
        for (Check check : List.copyOf(checks)) {
            checks.remove(check);
            check.run(isLast);
            checks.add(check);
        }
    }

    @Override
    public void close() {
        outer.ifPresentOrElse(
                ofClass -> BY_CLUSTER.replace(cluster, this, ofClass), () -> BY_CLUSTER.remove(cluster, this));
    }
}
