package io.nonet.junit;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.launch.LaunchListener;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.internal.launch.LaunchRequest.Purpose;
import io.nonet.cluster.internal.running.Operations;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clusters of a test run. Each test borrows one: a shared cluster with its topology, or a fresh one.
 *
 * <p>Before a test gets a cluster, shared clusters that no test class uses are removed: even an idle cluster needs CPU time, for
 * heartbeats and gossip. All are removed at the latest when this process is stopped. If it is killed, Ryuk removes them.
 * Thread-safe.
 */
final class ClusterPool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterPool.class);
    /** Longer than any test run. After this time the certificates are invalid, and {@code nonet sweep} may remove the clusters. */
    private static final Duration LIFETIME = Duration.ofHours(12);

    /** How long to wait for the nodes' logs when the process is stopped. */
    private static final long LOGS_STOP_SECONDS = 10;

    private final Supplier<Provisioner> connect;
    private final Path workingDirectory;
    private final Clock clock;
    private final Optional<AttachedCluster> attached;
    private final Map<Topology, SharedCluster> shared = new ConcurrentHashMap<>();
    private final ShutdownHook stopAtShutdown = new ShutdownHook("remove the clusters of the tests", this::stop);

    /** The names of the clusters that are still to be removed. */
    private final Set<String> toRemove = ConcurrentHashMap.newKeySet();
    /** The topologies whose images are up to date. */
    private final Set<Topology> prepared = ConcurrentHashMap.newKeySet();

    private final Map<Topology, EnvironmentUnusableException> unprepared = new ConcurrentHashMap<>();

    /** The runs that may not have finished yet. */
    private final Set<TestRun> runs = ConcurrentHashMap.newKeySet();

    private volatile boolean stopping;
    private @Nullable ExistingClusters clusters;
    private final Set<ClusterLauncher> launching = ConcurrentHashMap.newKeySet();
    private @Nullable EnvironmentUnusableException connectionFailure;

    /**
     * Creates an empty pool; does not connect yet.
     *
     * @param connect creates the provisioner, such as {@link RunSettings#docker}; called once, at the first use
     * @param workingDirectory the folder for {@code .nonet/<cluster>/} with the operators' certificates
     * @param attached the name of a running cluster that all tests use; if empty, clusters are launched for them
     */
    ClusterPool(Supplier<Provisioner> connect, Path workingDirectory, Clock clock, Optional<String> attached) {
        this.connect = connect;
        this.workingDirectory = workingDirectory;
        this.clock = clock;
        this.attached =
                attached.map(name -> new AttachedCluster(name, this::clusters, this::requireNotStopping, clock));
        stopping = !stopAtShutdown.add();
    }

    /**
     * Keeps the shared cluster of a topology, once it is launched, until the result is closed. Each test class does this from its first
     * test to its end.
     */
    AutoCloseable retain(Topology topology) {
        AtomicInteger users = shared(topology).users;
        users.incrementAndGet();
        return users::decrementAndGet;
    }

    /**
     * Lends a cluster in the state after its launch to a test, until its run is finished. Launches it if there is none with this topology
     * yet, or the test needs a fresh one.
     *
     * @throws EnvironmentUnusableException if a cluster cannot be launched here, and later tests then fail at once; or if the running
     *     cluster does not exist, does not have what the test needs, or another process tests it
     * @throws NotReadyException if the cluster is not ready in time
     * @throws StateNotRestoredException if the running cluster cannot be reset
     */
    void lend(ClusterRequest request, TestRun run) {
        follow(run);
        try {
            lendOrLaunch(request, run);
        } catch (EnvironmentUnusableException | TopologyException e) {
            run.folder().withdraw();
            throw e;
        }
    }

    private void lendOrLaunch(ClusterRequest request, TestRun run) {
        if (attached.isPresent()) {
            if (!lendExclusively(attached.get(), request, run)) {
                throw new EnvironmentUnusableException(
                        attached.get().turns.deadlock(run.name()),
                        "Run them without nonet.cluster, so that they can have two clusters at once.");
            }
            return;
        }
        shared.values().forEach(SharedCluster::removeIfUnused);
        if (!request.fresh()) {
            SharedCluster cluster = shared(request.sharingKey());
            if (lendExclusively(cluster, request, run)) {
                return;
            }
            new Story(run.timeline()).warn(cluster.turns.deadlock(run.name()) + " So it gets a cluster of its own.");
        }
        Cluster launched = launch(request, run);
        LaunchState.deleteReadinessKey(launched);
        String fresh = launched.name();
        run.use(clusters().attach(fresh, run.timeline()), () -> keepOrRemove(fresh, run.keep()));
    }

    private Optional<BigDecimal> cost(String cluster) {
        return clusters().provisioner().cost(cluster, clock.instant());
    }

    /** Ends a run as interrupted if this process is stopped before it has finished, and else records what its cluster has cost. */
    void follow(TestRun run) {
        runs.removeIf(TestRun::isFinished);
        runs.add(run);
        run.beforeEnd(cluster -> cost(cluster.name())
                .ifPresent(dollars ->
                        new Story(run.timeline()).measure("cost of the cluster so far", dollars.doubleValue(), "USD")));
    }

    /** Whether it would reset a cluster for this request, and launch none. Only for the thread that borrows next. */
    boolean hasRunning(ClusterRequest request) {
        return attached.isPresent()
                || (!request.fresh() && shared(request.sharingKey()).isReusable());
    }

    /** Waits until no other test uses the cluster, prepares it and lends it. Returns false if that would be a deadlock. */
    private static boolean lendExclusively(ReusedCluster cluster, ClusterRequest request, TestRun run) {
        if (!cluster.turns.take(run.name())) {
            return false;
        }
        try {
            run.use(cluster.prepare(request, run), () -> {
                cluster.giveBack(run.keep());
                cluster.turns.release();
            });
            return true;
        } catch (RuntimeException | Error e) {
            cluster.turns.release();
            throw e;
        }
    }

    private SharedCluster shared(Topology topology) {
        return shared.computeIfAbsent(topology, key -> new SharedCluster());
    }

    /** The topology that a test gets: the one that it asks for, unless all tests use a running cluster. */
    Topology actualTopology(ClusterRequest request) {
        try {
            return attached.map(running -> attach(running.name).topology()).orElse(request.topology());
        } catch (EnvironmentUnusableException e) {
            // The test fails with the same error when it borrows the cluster.
            return request.topology();
        }
    }

    /**
     * Builds the machine image if necessary, and returns its id by its name, for the run record. Empty if there is no engine, the build
     * fails, or the provider does not use images.
     */
    Map<String, String> prepareImage(ClusterRequest request) {
        try {
            if (clusters().provisioner() instanceof DockerProvisioner docker) {
                if (attached.isEmpty()
                        && !prepared.contains(request.sharingKey())
                        && !unprepared.containsKey(request.sharingKey())) {
                    ClassPath.explaining(() -> {
                        docker.prepare(request.topology(), LOG::info);
                        return true;
                    });
                    prepared.add(request.sharingKey());
                }
                return Map.of(
                        "nonet/machine", docker.imageId(actualTopology(request).versions()));
            }
        } catch (EnvironmentUnusableException e) {
            // The test fails with it when it asks for its cluster, so that it gets a run. No later test waits for the
            // same failure.
            unprepared.putIfAbsent(request.sharingKey(), e);
        }
        return Map.of();
    }

    /** Connects at the first call. If that fails, all later calls fail with the same exception. */
    private synchronized ExistingClusters clusters() {
        if (connectionFailure != null) {
            throw connectionFailure;
        }
        if (clusters == null) {
            try {
                clusters = new ExistingClusters(ClassPath.explaining(connect), clock, workingDirectory);
            } catch (EnvironmentUnusableException e) {
                connectionFailure = e;
                throw e;
            }
        }
        return clusters;
    }

    /** Launches a cluster with a unique name, and records the launch in the test's run. */
    private RunningCluster launch(ClusterRequest request, TestRun run) {
        Optional.ofNullable(unprepared.get(request.sharingKey())).ifPresent(failure -> {
            throw failure;
        });
        ClassPath.awaitCheckOfKeys();
        ClusterLauncher launcher = new ClusterLauncher(clusters());
        TestLaunch listener = new TestLaunch(run);
        launching.add(launcher);
        try {
            requireNotStopping();
            var wanted = new LaunchRequest(request.topology(), Purpose.TEST, LIFETIME, ClusterLauncher.DEFAULT_LIMIT);
            return ClassPath.explaining(() -> launcher.launch(wanted, listener, cluster -> {
                toRemove.add(cluster.name());
                return cluster;
            }));
        } finally {
            launching.remove(launcher);
        }
    }

    /** Records a launch in the run of the test that waits for it. */
    private final class TestLaunch implements LaunchListener {
        private final TestRun run;
        private String name = "";

        TestLaunch(TestRun run) {
            this.run = run;
        }

        @Override
        public Run begin(Topology named) {
            name = named.name();
            LOG.info("Launching cluster {}: {}", name, Words.names(named.nodes()));
            return new Run(run.folder().runId(), run.timeline());
        }

        @Override
        public void note(String line) {
            LOG.warn("{}", line);
        }

        @Override
        public void failed(RunningCluster cluster, RuntimeException cause) {
            run.failed(cluster, cause);
        }

        @Override
        public boolean keep() {
            return run.keep();
        }

        /** The pool tries again at its end to remove it, unless the user wants it. */
        @Override
        public void left() {
            toRemove.add(name);
            if (run.keep()) {
                keepRunning(name);
            }
        }
    }

    /** Connects to a running cluster without recording anything. */
    private RunningCluster attach(String cluster) {
        return clusters().attach(cluster, Timeline.start(clock));
    }

    /** Throws if the process is being stopped, because clusters are then removed while tests use them. */
    private void requireNotStopping() {
        if (stopping) {
            throw beingStopped();
        }
    }

    static EnvironmentUnusableException beingStopped() {
        return new EnvironmentUnusableException("This test run is being stopped.", "Start it again.");
    }

    private void keepOrRemove(String cluster, boolean keep) {
        if (keep) {
            keepRunning(cluster);
        }
        remove(cluster);
    }

    /** Leaves a cluster running for inspection, even when this process is stopped. Droplets would outlast the build's budget. */
    private void keepRunning(String cluster) {
        if (cost(cluster).isPresent()) {
            LOG.warn("Cluster {} costs money, so only its logs are kept; nonet up launches one that stays", cluster);
        } else if (toRemove.remove(cluster)) {
            clusters().keep(cluster);
            LOG.warn("Cluster {} keeps running, as requested; nonet down --name {} removes it", cluster, cluster);
        }
    }

    /** Removes a cluster unless it is kept. */
    private void remove(String cluster) {
        if (toRemove.contains(cluster)) {
            Waiting.uninterruptibly(() -> clusters().destroy(cluster));
            toRemove.remove(cluster);
        }
    }

    /** Removes a cluster unless it is kept. Logs a failure; {@link #removeAll} tries again at the end of the run. */
    private void tryToRemove(String cluster) {
        try {
            remove(cluster);
        } catch (EnvironmentUnusableException e) {
            LOG.warn("Cluster {} could not be removed", cluster, e);
        }
    }

    private void removeAll() {
        Parallel.forEach(List.copyOf(toRemove), this::tryToRemove);
    }

    /** Removes all launched clusters that are not kept. */
    @Override
    public void close() {
        if (!stopAtShutdown.remove()) {
            // The process is being stopped, so the shutdown hook is already removing the clusters.
            return;
        }
        Waiting.uninterruptibly(() -> {
            attached.ifPresent(AttachedCluster::close);
            removeAll();
        });
    }

    /** Interrupts all launches, removes all clusters and ends all runs, because the process is being stopped. */
    private void stop() {
        stopping = true;
        Parallel.run(
                List.of(() -> Parallel.forEach(List.copyOf(launching), ClusterLauncher::interrupt), this::reportRuns));
        removeAll();
        attached.ifPresent(AttachedCluster::stop);
        runs.forEach(TestRun::recordInterrupt);
    }

    /** Before the removal, which takes the logs with it, and which must not wait long for them. */
    private void reportRuns() {
        CompletableFuture.runAsync(
                        () -> Parallel.forEach(List.copyOf(runs), TestRun::reportExit),
                        task -> new Thread(task).start())
                .orTimeout(LOGS_STOP_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> {
                    LOG.warn("Not all logs were saved: {}", failure.toString());
                    return null;
                })
                .join();
    }

    /** The cluster of all tests with the same topology. It is launched for the first one, and again after one that has changed it for good. */
    private final class SharedCluster extends ReusedCluster {
        /** The number of test classes that use this cluster. */
        private final AtomicInteger users = new AtomicInteger();
        /** Null if the cluster is not running. */
        private @Nullable String name;
        /** Why the launch failed. All later tests fail with it at once. */
        private @Nullable RuntimeException launchFailure;
        /** The operations of the test that had the running cluster last. */
        private Optional<Operations> lastOperations = Optional.empty();

        private Optional<LaunchState> atLaunch = Optional.empty();

        /** What a new cluster costs. No healing may take longer. */
        private Duration launchTime = Duration.ZERO;

        private List<String> lastingChanges() {
            return lastOperations.map(Operations::lastingChanges).orElse(List.of());
        }

        private boolean isReusable() {
            return name != null && lastingChanges().isEmpty();
        }

        @Override
        RunningCluster prepare(ClusterRequest request, TestRun run) {
            if (launchFailure != null) {
                throw launchFailure;
            }
            RunningCluster cluster = Optional.ofNullable(name)
                    .flatMap(current -> reuse(current, run))
                    .orElseGet(() -> launchShared(request, run));
            lastOperations = Optional.of(cluster.operations());
            return cluster;
        }

        /** Empty if the cluster was removed, because it could not become as it was at its launch. */
        private Optional<RunningCluster> reuse(String current, TestRun run) {
            try {
                // An upgrade, a rotation, or a change of settings or nodes takes longer to undo than a launch.
                List<String> changes = lastingChanges();
                if (changes.isEmpty()) {
                    RunningCluster cluster = clusters().attach(current, run.timeline());
                    if (!cluster.directory().activeFaults().isEmpty()) {
                        // On a timeline of its own: these are not the faults of the next test.
                        changes = new FaultsOfTests(attach(current), List.of()).healWithin(launchTime, run.timeline());
                    }
                    changes = changes.isEmpty() ? new ClusterReset(cluster, atLaunch).run() : changes;
                    if (changes.isEmpty()) {
                        return Optional.of(cluster);
                    }
                }
                LOG.info(
                        "Replacing cluster {}, which an earlier test has changed: {}",
                        current,
                        String.join(", ", changes));
                name = null;
                new Story(run.timeline())
                        .step("remove the cluster that an earlier test has changed", () -> tryToRemove(current));
            } catch (StateNotRestoredException | MachineException | EnvironmentUnusableException e) {
                requireNotStopping();
                discard(current, run, e);
            }
            return Optional.empty();
        }

        private RunningCluster launchShared(ClusterRequest request, TestRun run) {
            lastOperations = Optional.empty();
            long start = run.timeline().nanos();
            try {
                RunningCluster launched = launch(request, run);
                // Closing the launch's own object would remove the cluster, so the test gets another.
                Supplier<RunningCluster> attached =
                        Parallel.begin(() -> clusters().attach(launched.name(), run.timeline()));
                atLaunch = Optional.of(LaunchState.of(launched, launched.machines()));
                launchTime = run.timeline().since(start);
                name = launched.name();
                return attached.get();
            } catch (EnvironmentUnusableException | NotReadyException e) {
                launchFailure = e;
                throw e;
            }
        }

        /** Gives up a cluster that cannot be reset. Logs and records this, and saves the nodes' logs and state. */
        private void discard(String current, TestRun run, RuntimeException cause) {
            LOG.warn(
                    "Replacing cluster {} with a new one, because its state could not be restored; see {}",
                    current,
                    run.folder().path(),
                    cause);
            run.timeline()
                    .record(Observation.Step.failed(
                            "reset the shared cluster",
                            Duration.ZERO,
                            "the cluster is replaced with a new one: " + cause.getMessage()));
            try {
                RunningCluster cluster = clusters().attach(current, run.timeline());
                run.attachEvidence(cluster, cluster.directory(), cluster.machines(), cluster.systems());
            } catch (EnvironmentUnusableException | MachineException e) {
                LOG.warn("Cannot collect logs and state from cluster {}: {}", current, e.getMessage());
            }
            name = null;
            keepOrRemove(current, run.keep());
        }

        @Override
        void giveBack(boolean keep) {
            if (keep && name != null) {
                keepRunning(name);
            }
        }

        /** Removes the cluster if no test class uses it. The next test that needs it launches another. */
        private void removeIfUnused() {
            if (!turns.takeWithin(Duration.ZERO)) {
                return;
            }
            try {
                String current = name;
                if (users.get() == 0 && current != null) {
                    if (toRemove.contains(current)) {
                        LOG.info("Removing cluster {}: no test class uses it, and a different one is needed", current);
                    }
                    name = null;
                    tryToRemove(current);
                }
            } finally {
                turns.release();
            }
        }
    }
}
