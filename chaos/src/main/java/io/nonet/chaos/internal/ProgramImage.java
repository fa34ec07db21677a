package io.nonet.chaos.internal;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Driver;
import java.time.Duration;
import java.util.List;

/** Makes images from programs of the clients' machines, so that tasks of the driver {@code docker} need no registry. */
public final class ProgramImage {
    private static final String MAKE = """
            set -eo pipefail
            stamp=$(stat --dereference --format '%n %s %y' $2 | md5sum | cut -c 1-32)
            [ -z "$(docker images --quiet --filter label=stamp=$stamp $1)" ] || exit 0
            libraries=$({ ldd $2 2>/dev/null || true; } | grep -o '[[:space:]]/lib[^ ]*' | sort -u)
            folder=$(mktemp --directory)
            # Not straight from the machine: tar fails where Nomad links or unlinks a file for the driver exec meanwhile.
            cp --dereference --parents $2 $libraries /etc/passwd /etc/group $folder
            chmod --recursive a+rX $folder
            tar --create --directory $folder $(ls $folder) | docker import --change "LABEL stamp=$stamp" - $1
            rm --recursive $folder
            """;

    private ProgramImage() {}

    /** Gives each client's Docker engine an image with these programs and other files, by their paths or patterns. Keeps one that is up to date. */
    public static void load(Cluster cluster, Machines machines, String image, String... programs) {
        List<String> command = List.of("bash", "-c", MAKE, "bash", image, String.join(" ", programs));
        Parallel.forEach(
                cluster.topology().nomadClients(Driver.DOCKER),
                client -> machines.of(client).run(Duration.ofMinutes(3), "cannot make the image " + image, command));
    }
}
