package io.nonet.cluster.internal.reset;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Deletes the files that tasks have left in the host volumes of the topology. It is only for clusters that were
 * launched for tests: no backup has these files.
 *
 * <p>A volume that had files at the launch, such as {@code /var/log}, belongs to the machine and stays as it is.
 */
public final class VolumeReset {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Prints {@code MODE OWNER PATH} for the folders in those of its arguments that have no file. Agents may use one like {@code /tmp}. */
    private static final String DESCRIBE = """
            for volume; do
                if [ -d "$volume" ] && [ ! -k "$volume" ] && [ -z "$(find "$volume" ! -type d -print -quit)" ]; then
                    find "$volume" -type d -printf '%m %U:%G %p\\n'
                fi
            done
            """;

    /** Takes those lines. */
    private static final String EMPTY = """
        set -e
        printf '%s\\n' "$@" | while read -r mode owner path; do
            [ ! -d "$path" ] || find "$path" -xdev -mindepth 1 ! -path SHARED -delete
        done
        printf '%s\\n' "$@" | while read -r mode owner path; do
            install -d -m "$mode" -o "${owner%:*}" -g "${owner#*:}" "$path"
        done
        """.replace("SHARED", HostVolume.SHARED);

    private final Map<NodeSpec, List<String>> folders;

    private VolumeReset(Map<NodeSpec, List<String>> folders) {
        this.folders = folders;
    }

    /** Takes note of the volumes of a cluster that has run no job yet. */
    public static VolumeReset ofNew(Cluster cluster, Machines machines) {
        return new VolumeReset(Parallel.byItem(cluster.topology().nomadClients(), client -> {
            List<String> paths = client.client().hostVolumes().stream()
                    .filter(volume -> !volume.readOnly())
                    .map(HostVolume::path)
                    .toList();
            return paths.isEmpty()
                    ? List.of()
                    : machines.of(client)
                            .run(LIMIT, "cannot look at its host volumes", script(DESCRIBE, paths))
                            .lines()
                            .toList();
        }));
    }

    /**
     * Call it once no task runs any more. It takes one client after the other, since they may share a folder.
     *
     * @throws io.nonet.cluster.MachineException if that fails
     */
    public void run(Machines machines) {
        folders.forEach((client, lines) -> {
            if (!lines.isEmpty()) {
                machines.of(client.name()).run(LIMIT, "cannot empty its host volumes", script(EMPTY, lines));
            }
        });
    }

    private static List<String> script(String text, List<String> arguments) {
        return Stream.concat(Stream.of("sh", "-c", text, "sh"), arguments.stream())
                .toList();
    }
}
