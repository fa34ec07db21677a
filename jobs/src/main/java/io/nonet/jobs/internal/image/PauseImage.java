package io.nonet.jobs.internal.image;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.topology.Driver;
import io.nonet.topology.internal.Resources;
import java.time.Duration;
import java.util.List;

/**
 * Provides the image of the pause container, which holds the network namespace of an allocation in bridge mode. Clients make it when they
 * boot, except those of clusters that an earlier release launched.
 */
public final class PauseImage {
    private static final String SCRIPT = "images/rootfs/usr/local/lib/nonet/pause-image";

    private PauseImage() {}

    /** Makes it on the clients that lack it. */
    public static void provide(Cluster cluster) {
        List<String> command = List.of("bash", "-c", Resources.text(DockerProvisioner.class, SCRIPT));
        Parallel.forEach(
                cluster.topology().nomadClients(Driver.DOCKER),
                client -> Machine.of(cluster, client)
                        .run(Duration.ofMinutes(2), "cannot build the pause image", command));
    }
}
