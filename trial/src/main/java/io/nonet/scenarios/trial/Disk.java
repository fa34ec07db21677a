package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.scenarios.workload.internal.JobParts;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What an instance has written, at one moment.
 *
 * @param storages the names of all that it writes to: its disk, its volumes, its container, paths of its client
 * @param files by their paths
 */
record Disk(Allocation allocation, Set<String> storages, Map<String, File> files) {
    private static final Pattern PATH = Pattern.compile("(?<![\\w.:/}$)-])(?:/[\\w.-]+)+(?![\\w.$-])");
    /** Nomad, Consul, the system or any task write there. */
    private static final Pattern OF_THE_NODE = Pattern.compile("/(?:var|var/lib|opt|tmp|var/tmp|\\.+)"
            + "|/(?:bin|dev|etc|lib\\w*|proc|run|sbin|sys|usr|opt/(?:cni|consul|nomad)"
            + "|var/(?:log|run|lib/(?:consul|containerd|docker|nomad)))(?:/.*)?|.*/\\.\\.(?:/.*)?");

    private static final int MOST_PATHS = 100;

    /** Where a file lies. */
    enum Place {
        /** In {@code alloc/data}, which Nomad offers for data. */
        DATA,
        /** In a task's {@code local}. */
        LOCAL,
        /** In a host volume, or anything else that the job file mounts into a task. */
        VOLUME,
        /** In a volume that an image declares, which each container gets anew. */
        UNNAMED_VOLUME,
        /** In a folder of the client that a task of the driver {@code raw_exec} names. */
        HOST_PATH,
        /** Elsewhere in the allocation's folder, or in a container's own file system. */
        OTHER
    }

    /**
     * A file that an instance has written.
     *
     * @param checksum of its first 64 KiB
     */
    record File(String path, Place place, String storage, long size, String checksum) {
        boolean hasContentOf(File other) {
            return size == other.size && checksum.equals(other.checksum);
        }
    }

    /**
     * Looks at an allocation's files on its client. Leaves out what its templates write.
     *
     * @param since when the job was started, by the cluster's clock; older files were not written by it
     */
    static Disk read(Cluster cluster, Group group, Allocation allocation, Instant since) {
        List<String> arguments = new ArrayList<>(List.of(
                "files",
                allocation.id(),
                BigDecimal.valueOf(since.toEpochMilli(), 3).toPlainString(),
                group.movesItsDisk() ? "1" : "0"));
        arguments.addAll(hostPaths(group));
        Set<String> rendered = templates(group);
        Set<String> storages = new HashSet<>();
        Map<String, File> files = new TreeMap<>();
        Scripts.allocations(cluster.machine(allocation.nodeName()), arguments).forEach(line -> {
            String[] fields = line.split("\t", -1);
            if (fields[0].equals("storage")) {
                storages.add(storage(allocation, fields[1]));
            } else if (!rendered.contains(fields[5])) {
                Place place = Place.valueOf(fields[1].replace('-', '_').toUpperCase(Locale.ROOT));
                String storage = storage(allocation, fields[2]);
                files.put(fields[5], new File(fields[5], place, storage, Long.parseLong(fields[3]), fields[4]));
            }
        });
        return new Disk(allocation, storages, files);
    }

    /** Only an allocation's own disk can move to another client, and only the shared folder is on all. */
    private static String storage(Allocation allocation, String name) {
        return name.startsWith("disk ") || name.contains("nonet-shared/") ? name : allocation.nodeName() + " " + name;
    }

    /** The paths that tasks without a file system of their own name. Nothing else tells where on the client they write. */
    static List<String> hostPaths(Group group) {
        return group.tasks()
                .filter(task -> text(task, "Driver").equals("raw_exec"))
                .flatMap(JobParts::texts)
                .flatMap(text -> PATH.matcher(text).results().map(MatchResult::group))
                .filter(path -> !OF_THE_NODE.matcher(path).matches())
                .distinct()
                .limit(MOST_PATHS)
                .toList();
    }

    private static Set<String> templates(Group group) {
        return group.tasks()
                .flatMap(task -> task.path("Templates").valueStream().map(template -> {
                    String destination = text(template, "DestPath")
                            .replace("${NOMAD_TASK_DIR}", "local")
                            .replace("${NOMAD_ALLOC_DIR}", "../alloc")
                            .replaceFirst("^(\\.?/)+", "");
                    return destination.startsWith("../")
                            ? destination.substring(3)
                            : text(task, "Name") + "/" + destination;
                }))
                .collect(Collectors.toSet());
    }
}
