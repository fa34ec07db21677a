package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;

/**
 * Ends work on a cluster in Docker once another process has removed that cluster. Its waits would otherwise run until their limits, and
 * then blame the agents. It leaves droplets alone, since DigitalOcean limits the calls to its API.
 */
public final class RemovalWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** From the removal of a cluster's first machine until that of its network. */
    private static final Duration REMOVAL = Duration.ofSeconds(10);

    private final Provisioner provisioner;
    private final String cluster;
    private final String run;

    private volatile boolean hasSeenRemoval;
    private boolean isWorking;

    /** @param run that of the cluster's {@link Lease}, which tells it from a later cluster of its name */
    public RemovalWatch(Provisioner provisioner, String cluster, String run) {
        this.provisioner = provisioner;
        this.cluster = cluster;
        this.run = run;
    }

    /**
     * Does the work on this thread, which is interrupted if the cluster goes.
     *
     * @throws EnvironmentUnusableException in place of the work's own failure, if the cluster is gone
     */
    public <T> T during(Supplier<T> work) {
        if (!isInDocker()) {
            return work.get();
        }
        T result;
        try {
            result = watched(work);
        } catch (RuntimeException | AssertionError e) {
            if (hasSeenRemoval || isBeingRemoved()) {
                hasSeenRemoval = true;
                throw removed(e);
            }
            throw e;
        }
        if (hasSeenRemoval) {
            throw removed(null);
        }
        return result;
    }

    public void during(Runnable work) {
        var _ = during(() -> {
            work.run();
            return true;
        });
    }

    /** Whether some work has ended because the cluster was removed. */
    public boolean hasSeenRemoval() {
        return hasSeenRemoval;
    }

    /** Whether another cluster has its name by now; false if the engine does not answer. */
    public boolean isReplaced() {
        try {
            return isInDocker()
                    && provisioner.find(cluster).filter(this::isAnother).isPresent();
        } catch (EnvironmentUnusableException e) {
            return false;
        }
    }

    private <T> T watched(Supplier<T> work) {
        Thread worker = Thread.currentThread();
        ScheduledExecutorService watcher =
                Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
        setWorking(true);
        try {
            var _ = watcher.scheduleWithFixedDelay(
                    () -> {
                        if (isGone()) {
                            interrupt(worker);
                        }
                    },
                    INTERVAL.toMillis(),
                    INTERVAL.toMillis(),
                    TimeUnit.MILLISECONDS);
            return work.get();
        } finally {
            setWorking(false);
            watcher.shutdown();
        }
    }

    private synchronized void setWorking(boolean working) {
        isWorking = working;
        if (hasSeenRemoval) {
            // The interrupt was this class's own.
            var _ = Thread.interrupted();
        }
    }

    private synchronized void interrupt(Thread worker) {
        if (isWorking) {
            hasSeenRemoval = true;
            worker.interrupt();
        }
    }

    /** The machines go first, so work can fail while the rest is still there. */
    private boolean isBeingRemoved() {
        try {
            if (provisioner.find(cluster).filter(RemovalWatch::hasAllMachines).isPresent()) {
                return isGone();
            }
            Waiting.await("cluster " + cluster + " is gone").atMost(REMOVAL).until(this::isGone);
            return true;
        } catch (ConditionTimeoutException | TerminalFailureException | EnvironmentUnusableException e) {
            return false;
        }
    }

    private static boolean hasAllMachines(ProvisionedCluster found) {
        return found.machines().size()
                >= found.topology().map(known -> known.nodes().size()).orElse(1);
    }

    private boolean isGone() {
        try {
            return provisioner.find(cluster).map(this::isAnother).orElse(true);
        } catch (EnvironmentUnusableException e) {
            // An engine that does not answer may still have it.
            return false;
        }
    }

    private boolean isAnother(ProvisionedCluster found) {
        return found.lease().filter(lease -> !lease.run().equals(run)).isPresent();
    }

    private boolean isInDocker() {
        return provisioner.place().name().equals("docker");
    }

    private EnvironmentUnusableException removed(@Nullable Throwable failure) {
        return new EnvironmentUnusableException(
                "Cluster " + cluster + " was removed by another command, such as nonet down.",
                "If you still need a cluster, launch a new one.",
                failure);
    }
}
