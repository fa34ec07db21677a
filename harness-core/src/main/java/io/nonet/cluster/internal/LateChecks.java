package io.nonet.cluster.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Holds the checks that the JUnit extension runs at the end of each test on a cluster, such as that no task has crashed. A cluster has one
 * test at a time. Thread-safe.
 */
public final class LateChecks implements AutoCloseable {
    private static final Map<String, LateChecks> BY_CLUSTER = new ConcurrentHashMap<>();

    private final String cluster;
    private final List<Runnable> checks = new CopyOnWriteArrayList<>();
    /** The checks of the class that has set the cluster up. */
    private final Optional<LateChecks> outer;

    private LateChecks(String cluster) {
        this.cluster = cluster;
        this.outer = of(cluster);
    }

    /** Takes the cluster's checks from now on. */
    public static LateChecks open(String cluster) {
        LateChecks opened = new LateChecks(cluster);
        BY_CLUSTER.put(cluster, opened);
        return opened;
    }

    /** Empty if nobody would run a check. */
    public static Optional<LateChecks> of(String cluster) {
        return Optional.ofNullable(BY_CLUSTER.get(cluster));
    }

    /** Adds one that fails by throwing. It runs after this test, and after each later one that finds the cluster as this one leaves it. */
    public void add(Runnable check) {
        outer.ifPresentOrElse(ofClass -> ofClass.add(check), () -> checks.add(check));
    }

    /** A check that has failed does not run again. */
    public void run() {
        outer.ifPresent(LateChecks::run);
        for (Runnable check : List.copyOf(checks)) {
            checks.remove(check);
            check.run();
            checks.add(check);
        }
    }

    @Override
    public void close() {
        outer.ifPresentOrElse(
                ofClass -> BY_CLUSTER.replace(cluster, this, ofClass), () -> BY_CLUSTER.remove(cluster, this));
    }
}
