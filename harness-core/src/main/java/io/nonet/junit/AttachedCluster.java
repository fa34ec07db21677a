package io.nonet.junit;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.SoleUse;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running cluster that the pool did not launch, for tests with the system property {@code nonet.cluster}.
 *
 * <p>Tests use it one after the other. Its data is saved first. It is reset before each test, and at the end or when the process is stopped. It is never
 * removed. A lock keeps other processes from testing it at the same time.
 */
final class AttachedCluster extends ReusedCluster {
    private static final Logger LOG = LoggerFactory.getLogger(AttachedCluster.class);
    /** How long to wait for an interrupted test, which may have to heal its faults. */
    private static final long TEST_STOP_SECONDS = 30;

    final String name;
    private final Supplier<ExistingClusters> clusters;
    private final Runnable requireNotStopping;
    private final Clock clock;
    /** Whether it is the user's own, and was saved. One that a command has launched for this run is removed instead. */
    private volatile boolean needsLastReset;

    private volatile boolean isTemporary;
    private volatile Optional<TestRun> latest = Optional.empty();

    /** The thread of the test that uses the cluster. */
    private volatile @Nullable Thread userThread;
    /** Whether the last test asked to keep its state. */
    private volatile boolean keepState;
    /** The faults that it had before the first test. They are the user's. */
    private volatile Optional<List<String>> ownFaults = Optional.empty();

    /** The index of Consul's sessions after the last reset. */
    private volatile String sessions = "1";

    /** Null until the first test uses the cluster. */
    private volatile @Nullable SoleUse lock;

    AttachedCluster(String name, Supplier<ExistingClusters> clusters, Runnable requireNotStopping, Clock clock) {
        this.clusters = clusters;
        this.requireNotStopping = requireNotStopping;
        this.clock = clock;
        this.name = name;
    }

    @Override
    RunningCluster prepare(ClusterRequest request, TestRun run) {
        requireNotStopping.run();
        userThread = Thread.currentThread();
        ProvisionedCluster found = clusters.get().find(name);
        RunningCluster cluster = clusters.get().attach(found, run.timeline());
        // Its logs may still have the secrets of earlier tests.
        latest.ifPresent(earlier -> run.timeline().keepSecretsOf(earlier.timeline()));
        latest = Optional.of(run);
        isTemporary = found.lease()
                .filter(lease -> !lease.detached() && lease.owner().equals(Owner.current()))
                .isPresent();
        request.requireFit("this test", cluster.topology());
        if (lock == null) {
            lock = SoleUse.begin(cluster.directory());
        }
        healFaultsOfTests(run.timeline());
        Optional<String> faults = activeFaults(cluster.directory());
        faults.ifPresent(warning -> {
            LOG.warn("{}", warning);
            run.timeline().record(Observation.Step.warning(warning));
        });
        try {
            reset(cluster).run(() -> {
                if (!isTemporary && !needsLastReset) {
                    new Backup(cluster).save();
                    needsLastReset = true;
                }
            });
            endLockDelays(cluster);
        } catch (StateNotRestoredException | MachineException e) {
            if (faults.isEmpty()) {
                throw e;
            }
            throw new EnvironmentUnusableException(
                    e.getMessage() + "\n" + faults.get(), "Heal them, and run the tests again.", e);
        }
        ownFaults = Optional.of(cluster.directory().activeFaults());
        return cluster;
    }

    /** Until the first reset has ended, the tasks are the user's. */
    private ClusterReset reset(RunningCluster cluster) {
        return ownFaults.isEmpty() ? new ClusterReset(cluster) : new ClusterReset(cluster, Optional.empty());
    }

    private void healFaultsOfTests(Timeline next) {
        ownFaults.ifPresent(own ->
                new FaultsOfTests(clusters.get().attach(name, Timeline.start(clock)), own).heal(next));
    }

    /** Restores the store as it is now, if a session has ended since the last reset. */
    private void endLockDelays(Cluster cluster) {
        if (cluster.topology().hasConsul() && !sessionsIndex(cluster).equals(sessions)) {
            ConsulSnapshot.of(cluster).restore(cluster);
            sessions = sessionsIndex(cluster);
        }
    }

    private static String sessionsIndex(Cluster cluster) {
        return cluster.consul()
                .api()
                .get("/v1/session/list")
                .send()
                .header("X-Consul-Index")
                .orElse("");
    }

    /** A warning if the cluster has faults: a reset heals only those of tests, and this cluster cannot be replaced. */
    private Optional<String> activeFaults(ClusterDirectory directory) {
        List<String> faults = directory.activeFaults();
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of("Cluster " + name + " has active faults: " + String.join(", ", faults)
                        + "; nonet heal --name " + name + " heals them.");
    }

    @Override
    void giveBack(boolean keep) {
        keepState = keep;
        userThread = null;
    }

    void close() {
        latest.filter(run -> isTemporary).ifPresent(TestRun::saveLastEvidence);
        resetUnlessKept();
        SoleUse held = lock;
        if (held != null) {
            held.close();
        }
    }

    /** Interrupts the current test and resets the cluster, because the process is being stopped. */
    void stop() {
        if (isTemporary) {
            latest.ifPresent(run -> {
                run.recordInterrupt();
                run.saveLastEvidence();
                TestLog.showPage(run.folder());
            });
        }
        if (!needsLastReset) {
            return;
        }
        Thread test = userThread;
        if (test != null) {
            test.interrupt();
        }
        if (turns.takeWithin(Duration.ofSeconds(TEST_STOP_SECONDS))) {
            turns.release();
        }
        resetUnlessKept();
    }

    private void resetUnlessKept() {
        if (!needsLastReset || keepState) {
            return;
        }
        try {
            healFaultsOfTests(Timeline.start(clock));
            RunningCluster cluster = clusters.get().attach(name, Timeline.start(clock));
            activeFaults(cluster.directory()).ifPresent(warning -> LOG.warn("{}", warning));
            reset(cluster).run();
        } catch (RuntimeException e) {
            LOG.warn("The state of cluster {} was not restored: {}", name, e.getMessage());
        }
    }
}
