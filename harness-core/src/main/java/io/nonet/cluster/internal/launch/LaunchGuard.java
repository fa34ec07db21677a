package io.nonet.cluster.internal.launch;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes what one launch has created if the process is told to end meanwhile.
 *
 * <p>The launch creates things only in {@linkplain #step steps}. The clean-up waits for the step that is under way, and no further one begins.
 * So nothing is created behind its back.
 */
final class LaunchGuard implements AutoCloseable {
    /** Docker may refuse a removal, or finish creating something, while it is busy with the launch. Droplets have their own repetitions. */
    private static final int ATTEMPTS_ON_DOCKER = 5;

    private final ExistingClusters clusters;
    private final LaunchListener listener;
    private final Thread launching = Thread.currentThread();
    private final ShutdownHook hook = new ShutdownHook("remove the cluster of a launch", this::interrupt);
    private final Lock step = new ReentrantLock();
    private volatile boolean isEnding;
    private volatile boolean isComplete;

    /** The cluster's name, for as long as it belongs to this launch. */
    private volatile @Nullable String reserved;

    /** What to tell after an interrupt if no name is reserved. A reservation that has failed may have left something. */
    private volatile String leftovers = "nothing was created";

    LaunchGuard(ExistingClusters clusters, LaunchListener listener) {
        this.clusters = clusters;
        this.listener = listener;
        if (!hook.add()) {
            isEnding = true;
        }
    }

    boolean isEnding() {
        return isEnding;
    }

    boolean hasCluster() {
        return reserved != null;
    }

    /** @throws EnvironmentUnusableException if the process is ending */
    void requireNotEnding() {
        if (isEnding) {
            throw new EnvironmentUnusableException("The launch was interrupted.", "Start it again.");
        }
    }

    <T> T step(Supplier<T> work) {
        step.lock();
        try {
            requireNotEnding();
            return work.get();
        } finally {
            step.unlock();
        }
    }

    void step(Runnable work) {
        step(() -> {
            work.run();
            return true;
        });
    }

    Addresses reserve(Topology topology, Lease lease) {
        return step(() -> {
            try {
                Addresses addresses = clusters.provisioner().reserve(topology, lease);
                reserved = topology.name();
                return addresses;
            } catch (RuntimeException e) {
                leftovers = String.valueOf(e.getMessage());
                throw e;
            }
        });
    }

    void complete(String name) {
        step(() -> {
            clusters.provisioner().complete(name);
            isComplete = true;
        });
    }

    /** Removes the cluster and its folder. */
    void remove(String name) {
        listener.removing();
        step(() -> destroy(name));
    }

    private int destroy(String name) {
        int removed = clusters.provisioner().destroy(name);
        // From now on another cluster may have this name.
        reserved = null;
        ClusterDirectory.of(clusters.project().folder(), name).delete();
        return removed;
    }

    /** Ends the launch, and returns once its cluster is removed. Safe to repeat. */
    synchronized void interrupt() {
        if (isEnding) {
            return;
        }
        isEnding = true;
        listener.interrupted(this::cleanUp);
        if (!isComplete) {
            launching.interrupt();
        }
    }

    private String cleanUp() {
        // The user of a complete cluster may still be saving its logs.
        if (!isComplete) {
            clusters.provisioner().giveUp();
        }
        step.lock();
        try {
            String name = reserved;
            return name == null ? leftovers : removeAndTell(name);
        } finally {
            step.unlock();
        }
    }

    private String removeAndTell(String name) {
        for (int attempt = 1; ; attempt++) {
            try {
                String cost = clusters.provisioner()
                        .cost(name, clusters.clock().instant())
                        .map(dollars -> ". It has cost about $" + dollars + ".")
                        .orElse("");
                return "removed cluster " + name + " (" + MessageText.count(destroy(name), "resource")
                        + "); nothing is left" + cost;
            } catch (RuntimeException e) {
                if (!clusters.isShared() || attempt >= ATTEMPTS_ON_DOCKER) {
                    return e.getMessage() + "\nSome of it is left; remove it with nonet down --name " + name;
                }
            }
        }
    }

    @Override
    public void close() {
        if (!hook.remove()) {
            // The process is ending. The caller must not go on while the hook removes its cluster.
            interrupt();
        }
    }
}
