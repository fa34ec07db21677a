package io.nonet.junit;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A handle on the {@link ClusterPool} that the JUnit extension or a {@link NonetCluster} uses. All users of one running cluster share a
 * pool, which holds that cluster's lock.
 *
 * @param running the name of the running cluster; empty if the pool launches its own
 */
record PoolUse(ClusterPool pool, Optional<String> running) implements AutoCloseable {
    private static final List<PoolUse> OPEN = new ArrayList<>();

    static PoolUse open(RunSettings settings, Optional<String> running) {
        Clock clock = Clock.systemUTC();
        TestProvider provider =
                TestProvider.choose(settings, running, Path.of("").toAbsolutePath(), System.getenv(), clock);
        synchronized (OPEN) {
            PoolUse use = OPEN.stream()
                    .filter(other -> running.isPresent() && other.running.equals(running))
                    .findFirst()
                    .orElseGet(() -> new PoolUse(
                            new ClusterPool(provider.connect(), provider.folder(), clock, running), running));
            OPEN.add(use);
            return use;
        }
    }

    /** Closes the pool after its last use. */
    @Override
    public void close() {
        synchronized (OPEN) {
            OPEN.remove(this);
            if (!OPEN.contains(this)) {
                pool.close();
            }
        }
    }
}
