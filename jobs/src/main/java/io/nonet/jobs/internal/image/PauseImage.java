package io.nonet.jobs.internal.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Parallel;
import io.nonet.docker.DockerProvisioner;
import io.nonet.topology.Driver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/** The image that holds a bridge network. Clients make it when they boot, except those of clusters that an earlier release launched. */
public final class PauseImage {
    private static final String SCRIPT = "images/rootfs/usr/local/lib/nonet/pause-image";

    private PauseImage() {}

    /** Makes it on the clients that lack it. */
    public static void provide(Cluster cluster) {
        List<String> command = List.of("bash", "-c", script());
        Parallel.forEach(cluster.topology().nomadClients(Driver.DOCKER), client -> cluster.machine(client)
                .run(Duration.ofMinutes(2), "cannot build the pause image", command));
    }

    private static String script() {
        try (InputStream script = requireNonNull(DockerProvisioner.class.getResourceAsStream(SCRIPT), SCRIPT)) {
            return new String(script.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
