package io.nonet.junit;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.ClusterPlace;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.junit.internal.NotPassed;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A recorded run on a cluster, as {@link NonetExtension} gives it to a test, for programs that do not use JUnit. A cluster that it
 * launches is removed when it is closed, or the process is stopped. Not thread-safe.
 */
public final class ClusterRun implements AutoCloseable {
    private final ClusterPool clusters;
    private final ClusterRequest request;
    private final TestRun run;
    private final Runnable release;

    private ClusterRun(ClusterPool clusters, ClusterRequest request, TestRun run, Runnable release) {
        this.release = release;
        this.clusters = clusters;
        this.request = request;
        this.run = run;
    }

    /**
     * Begins the record of a run.
     *
     * @param workingDirectory the folder for {@code runs/} and {@code .nonet/}
     * @param running the name of a running cluster, which is <b>reset</b> before and after the run; empty to launch one
     * @param name the run's name, which becomes part of its folder's name
     * @param title the name in words
     * @param command the command line that repeats the run
     */
    public static ClusterRun begin(
            Path workingDirectory,
            Topology topology,
            Optional<String> running,
            String name,
            String title,
            long seed,
            String command) {
        Clock clock = Clock.systemUTC();
        Supplier<Provisioner> connect =
                () -> running.flatMap(cluster -> ClusterPlace.find(cluster, workingDirectory, System.getenv(), clock))
                        .orElseGet(DockerProvisioner::connect);
        ClusterPool clusters = new ClusterPool(connect, workingDirectory, clock, running);
        ClusterRequest request = new ClusterRequest(topology, running.isEmpty(), false, Keep.ON_FAILURE);
        return begin(workingDirectory, clusters, request, name, title, seed, command, clusters::close);
    }

    /** @param release is called when the run is closed, or cannot begin */
    static ClusterRun begin(
            Path workingDirectory,
            ClusterPool clusters,
            ClusterRequest request,
            String name,
            String title,
            long seed,
            String command,
            Runnable release) {
        try {
            RunRecord record = RunRecord.start(
                    workingDirectory.resolve("runs"),
                    name,
                    Optional.of(title),
                    Optional.of(seed),
                    clusters.actualTopology(request),
                    clusters.prepareImage(request),
                    command,
                    Clock.systemUTC());
            return new ClusterRun(clusters, request, new TestRun(record, request.keep()), release);
        } catch (RuntimeException | Error e) {
            release.run();
            throw e;
        }
    }

    public Timeline timeline() {
        return run.timeline();
    }

    public RunFolder folder() {
        return run.folder();
    }

    /** Lets the caller record what it knows if the process is stopped, just before that ends the run. Any thread may call the action. */
    public void beforeInterrupt(Runnable action) {
        run.beforeInterrupt(action);
    }

    /**
     * Launches or resets the cluster, and returns it once it is ready. Call it once.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if it cannot be launched here, or the running one does not fit or is in use
     * @throws io.nonet.cluster.NotReadyException if it is not ready in time
     */
    public Cluster borrow() {
        boolean isNew = !clusters.hasRunning(request);
        String what = isNew ? "wait until a new cluster is ready" : "wait until the cluster is reset";
        Duration limit = isNew ? ClusterLauncher.DEFAULT_LIMIT : LaunchState.RESET_LIMIT;
        new Story(timeline()).await(what, limit, () -> clusters.lend(request, run));
        return run.cluster();
    }

    /**
     * Resets the cluster, as between two tests: removes jobs, keys and all else that was added.
     *
     * @throws RuntimeException if that fails; the message says what is left
     */
    public void reset() {
        new ClusterReset(run.cluster(), Optional.empty()).run();
    }

    /**
     * Gives the cluster back while the run goes on; a launched one is removed. Safe to repeat.
     *
     * @param savesLogs whether the nodes' logs and state are saved first
     */
    public void giveBack(boolean savesLogs) {
        if (savesLogs) {
            run.saveEvidence();
        }
        run.giveBack();
    }

    /** Records the verdict, saves the nodes' logs and state unless the run has passed, and gives the cluster back. */
    public void finish(Verdict verdict, String reason) {
        run.finish(verdict == Verdict.PASSED ? null : new NotPassed(verdict, reason));
    }

    /** Removes the cluster, or resets a running one. A run that was not finished is inconclusive. */
    @Override
    public void close() {
        try {
            if (!run.isFinished()) {
                finish(Verdict.INCONCLUSIVE, "the run ended without a verdict");
            }
        } finally {
            release.run();
        }
    }
}
