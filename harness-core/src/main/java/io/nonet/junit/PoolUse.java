package io.nonet.junit;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The use of a pool by the extension or by a {@link NonetCluster}. Those of one running cluster have the same pool, which holds its lock.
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
