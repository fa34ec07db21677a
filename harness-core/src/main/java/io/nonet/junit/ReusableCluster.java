package io.nonet.junit;

import io.nonet.cluster.Keep;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/**
 * A cluster in Docker that recorded runs use one after the other. The first to borrow it launches it, and each later one resets it, or
 * replaces it if that fails. It is removed when this is closed, or the process is stopped. Not thread-safe.
 */
public final class ReusableCluster implements AutoCloseable {
    private final Path workingDirectory;
    private final ClusterPool clusters;
    private final ClusterRequest request;
    private Optional<Timeline> latest = Optional.empty();

    /**
     * Launches nothing yet.
     *
     * @param workingDirectory the folder for {@code runs/} and {@code .nonet/}
     */
    public ReusableCluster(Path workingDirectory, Topology topology) {
        this.workingDirectory = workingDirectory;
        this.clusters =
                new ClusterPool(DockerProvisioner::connect, workingDirectory, Clock.systemUTC(), Optional.empty());
        this.request = new ClusterRequest(topology, false, false, Keep.ON_FAILURE);
        var _ = clusters.retain(request.sharingKey());
    }

    public Topology topology() {
        return request.topology();
    }

    /** As {@link ClusterRun#begin}, but the cluster stays when the run gives it back. The run hides the secrets of the earlier ones, too. */
    public ClusterRun begin(String name, String title, long seed, String command) {
        ClusterRun run = ClusterRun.begin(workingDirectory, clusters, request, name, title, seed, command, () -> {});
        latest.ifPresent(run.timeline()::keepSecretsOf);
        latest = Optional.of(run.timeline());
        return run;
    }

    /** Safe to repeat. */
    @Override
    public void close() {
        clusters.close();
    }
}
