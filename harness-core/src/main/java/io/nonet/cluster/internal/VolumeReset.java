package io.nonet.cluster.internal;

import io.nonet.cluster.Cluster;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Deletes the files that tasks have left in host volumes, and in the paths that Nonet has made for jobs. It is only for clusters that were
 * launched for tests: no backup has these files.
 *
 * <p>A volume that had files at the launch, such as {@code /var/log}, belongs to the machine and stays as it is.
 */
public final class VolumeReset {
    /** A file on each client with the paths that did not exist before a job needed them. Each ends with a zero byte. */
    public static final String PATHS_OF_JOBS = "/var/lib/nonet-job-paths";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Prints {@code MODE OWNER PATH} for the folders in those of its arguments that have no file. Agents may use one like {@code /tmp}. */
    private static final String DESCRIBE = """
            for volume; do
                if [ -d "$volume" ] && [ ! -k "$volume" ] && [ -z "$(find "$volume" ! -type d -print -quit)" ]; then
                    find "$volume" -type d -printf '%m %U:%G %p\\n'
                fi
            done
            """;

    /** Takes those lines. The volumes that were added for jobs stay as empty folders, since Nomad does not start without them. */
    private static final String EMPTY = """
            set -e
            folders=$(
                printf '%s\\n' "$@"
                sed -n 's/.*{ path = "\\(.*\\)" }$/777 0:0 \\1/p' /etc/nomad.d/own-volume-*.hcl 2>/dev/null || true
                find SHARED -maxdepth 1 -name '%2F*' -printf '777 0:0 %p\\n' 2>/dev/null || true
            )
            if [ -e PATHS ]; then
                xargs -0 rm -rf -- <PATHS
                rm PATHS
            fi
            printf '%s\\n' "$folders" | while read -r mode owner path; do
                [ ! -d "$path" ] || find "$path" -xdev -mindepth 1 ! -path SHARED -delete
            done
            printf '%s\\n' "$folders" | while read -r mode owner path; do
                [ -z "$path" ] || install -d -m "$mode" -o "${owner%:*}" -g "${owner#*:}" "$path"
            done
            """.replace("SHARED", HostVolume.SHARED).replace("PATHS", PATHS_OF_JOBS);

    private final Map<NodeSpec, List<String>> folders;

    private VolumeReset(Map<NodeSpec, List<String>> folders) {
        this.folders = folders;
    }

    /** Takes note of the volumes of a cluster that has run no job yet. */
    public static VolumeReset ofNew(Cluster cluster) {
        return new VolumeReset(Parallel.byItem(cluster.topology().nomadClients(), client -> {
            List<String> paths = client.client().hostVolumes().stream()
                    .filter(volume -> !volume.readOnly())
                    .map(HostVolume::path)
                    .toList();
            return paths.isEmpty()
                    ? List.of()
                    : Machine.of(cluster, client)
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
    public void run(Cluster cluster) {
        folders.forEach((client, lines) ->
                Machine.of(cluster, client.name()).run(LIMIT, "cannot empty its host volumes", script(EMPTY, lines)));
    }

    private static List<String> script(String text, List<String> arguments) {
        return Stream.concat(Stream.of("sh", "-c", text, "sh"), arguments.stream())
                .toList();
    }
}
