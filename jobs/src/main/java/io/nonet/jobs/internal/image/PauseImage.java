package io.nonet.jobs.internal.image;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.image.internal.RecipeFiles;
import io.nonet.topology.Driver;
import java.time.Duration;
import java.util.List;

/**
 * Provides the image of the pause container, which holds the network namespace of an allocation in bridge mode. Clients make it when they
 * boot, except those of clusters that an earlier release launched.
 */
public final class PauseImage {
    private static final String SCRIPT = "rootfs/usr/local/lib/nonet/pause-image";

    private PauseImage() {}

    /** Makes it on the clients that lack it. */
    public static void provide(Cluster cluster, Machines machines) {
        List<String> command = List.of("bash", "-c", RecipeFiles.text(SCRIPT));
        Parallel.forEach(
                cluster.topology().nomadClients(Driver.DOCKER),
                client -> machines.of(client).run(Duration.ofMinutes(2), "cannot build the pause image", command));
    }
}
