package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.internal.launch.LaunchRequest.Purpose;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * What a command asks {@link ClusterLauncher} for. A {@link LaunchView} records the launch and shows it.
 *
 * @param images machine images by name, for the run record
 * @param keep whether to keep a cluster that does not become ready, for inspection
 * @param command the command line that repeats the launch
 */
public record Launch(
        CliContext context,
        Provisioner provisioner,
        Map<String, String> images,
        Topology topology,
        Duration lifetime,
        Duration limit,
        Keep keep,
        String command) {

    public static Launch onDocker(
            CliContext context, Topology topology, Duration lifetime, Duration limit, Keep keep, String command) {
        context.warnOfDroplets();
        DockerProvisioner docker = context.engine().get();
        Map<String, String> images = Map.of("nonet/machine", docker.imageId(topology.versions()));
        return new Launch(context, docker, images, topology, lifetime, limit, keep, command);
    }

    /**
     * Launches the cluster, which stays, and returns its name.
     *
     * @param report called with the status of the ready cluster; until it returns, an interrupt removes the cluster
     * @throws EnvironmentUnusableException if the cluster cannot be launched here
     * @throws io.nonet.cluster.NotReadyException if it does not become ready in time
     */
    public String run(Consumer<ClusterStatus> report) {
        Instant expires = context.clock().instant().plus(lifetime);
        return launch(Purpose.KEPT, (cluster, view) -> {
            ClusterStatus status = ClusterStatus.ofReady(cluster, expires);
            view.ready();
            report.accept(status);
            return cluster.name();
        });
    }

    /**
     * Launches the cluster for one task, and removes it afterwards, even if the task fails or this process is interrupted. Returns the
     * task's result. Throws what {@link #run} throws, also if the cluster cannot be removed.
     */
    public int runFor(IntSupplier task) {
        return launch(Purpose.ONE_COMMAND, (cluster, view) -> {
            try (cluster) {
                view.ready();
                return task.getAsInt();
            }
        });
    }

    private <T> T launch(Purpose purpose, BiFunction<RunningCluster, LaunchView, T> whenReady) {
        ClusterLauncher launcher = new ClusterLauncher(context.clusters(provisioner));
        LaunchView view = new LaunchView(context, images, purpose, keep, command, launcher::isInterrupted);
        try {
            T result = launcher.launch(
                    new LaunchRequest(topology, purpose, lifetime, limit),
                    view,
                    cluster -> whenReady.apply(cluster, view));
            view.blockIfInterrupted();
            return result;
        } catch (RuntimeException | Error e) {
            view.threw(e);
            throw e;
        }
    }
}
