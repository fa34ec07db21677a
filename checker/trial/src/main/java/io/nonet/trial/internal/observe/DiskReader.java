package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.Machines;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.Group;
import java.math.BigDecimal;
import java.time.Duration;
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
import java.util.stream.Stream;

/** Lists the files that an allocation has written on its Nomad client, so that lost data can be detected. */
final class DiskReader {
    private static final Pattern PATH = Pattern.compile("(?<![\\w.:/}$)-])(?:/[\\w.-]+)+(?![\\w.$-])");

    /** Nomad, Consul, the system or any task write there. */
    private static final Pattern OF_THE_NODE = Pattern.compile("/(?:var|var/lib|opt|tmp|var/tmp|\\.+)"
            + "|/(?:bin|dev|etc|lib\\w*|proc|run|sbin|sys|usr|opt/(?:cni|consul|nomad)"
            + "|var/(?:log|run|lib/(?:consul|containerd|docker|nomad)))(?:/.*)?|.*/\\.\\.(?:/.*)?");

    private static final int MOST_PATHS = 100;

    private DiskReader() {}

    /**
     * Looks at an allocation's files on its client. Leaves out what its templates write.
     *
     * @param since when the job was started, by the cluster's clock; older files were not written by it
     * @param trace how long to watch which files it syncs, in whole seconds. That slows its tasks down
     */
    static Disk read(Machines machines, Group group, Allocation allocation, Instant since, Duration trace) {
        return run(machines, group, allocation, arguments("files", group, allocation, since, trace));
    }

    /** Has the client look at them once more in the moment in which its tasks have ended. */
    static void watchStop(Machines machines, Group group, Allocation allocation, Instant since) {
        run(machines, group, allocation, arguments("watch", group, allocation, since, Duration.ZERO));
    }

    /** The files of that look that were written from this moment on. */
    static Map<String, File> writtenAtStop(Machines machines, Group group, Allocation allocation, Instant told) {
        Map<String, File> files =
                new TreeMap<>(run(machines, group, allocation, List.of("watched", allocation.id(), seconds(told)))
                        .files());
        files.replaceAll((key, file) -> file.with(Disk.Sign.AT_STOP));
        return files;
    }

    private static List<String> arguments(
            String mode, Group group, Allocation allocation, Instant since, Duration trace) {
        List<String> arguments = new ArrayList<>(List.of(
                mode,
                allocation.id(),
                seconds(since),
                group.block().disk().moves() ? "1" : "0",
                String.valueOf(trace.toSeconds())));
        arguments.addAll(hostPaths(group));
        return arguments;
    }

    private static String seconds(Instant time) {
        return BigDecimal.valueOf(time.toEpochMilli(), 3).toPlainString();
    }

    private static Disk run(Machines machines, Group group, Allocation allocation, List<String> arguments) {
        return parse(
                allocation,
                AllocationsScript.run(machines.of(allocation.nodeName()), arguments),
                templates(group),
                group.lastingTasks().stream().findFirst().orElse(""));
    }

    /**
     * Reads what the script has printed.
     *
     * @param rendered the keys to leave out
     * @param mainTask gets the files of which the script cannot tell whose they are
     */
    static Disk parse(Allocation allocation, Stream<String> lines, Set<String> rendered, String mainTask) {
        List<Disk.Cut> cuts = new ArrayList<>();
        Set<String> storages = new HashSet<>();
        Map<String, File> files = new TreeMap<>();
        Map<String, String> hostNames = new TreeMap<>();
        Set<String> shells = new HashSet<>();
        List<Disk.Folder> unnamed = new ArrayList<>();
        List<Disk.Folder> unused = new ArrayList<>();
        List<Disk.Folder> created = new ArrayList<>();
        lines.map(line -> line.split("\t", -1)).forEach(fields -> {
            switch (fields[0]) {
                case "storage" -> storages.add(storage(allocation, fields[1]));
                case "cut" -> cuts.add(new Disk.Cut(place(fields[1]), fields[2], fields[3]));
                case "host" -> hostNames.put(fields[1], fields[2]);
                case "shell" -> shells.add(fields[1]);
                case "unnamed" -> unnamed.add(new Disk.Folder(fields[1], fields[2]));
                case "unused" -> unused.add(new Disk.Folder(fields[1], fields[2]));
                case "created" -> created.add(new Disk.Folder(fields[1], fields[2]));
                default -> files.put(fields[5], file(allocation, fields, mainTask));
            }
        });
        files.keySet().removeAll(rendered);
        return new Disk(
                allocation,
                storages,
                files,
                cuts,
                hostNames,
                shells,
                unnamed.stream().map(Disk.Folder::path).collect(Collectors.toSet()),
                unused,
                created,
                unnamed);
    }

    private static File file(Allocation allocation, String[] fields, String mainTask) {
        return new File(
                fields[6],
                place(fields[1]),
                storage(allocation, fields[2]),
                Long.parseLong(fields[3]),
                fields[4],
                fields[7].isEmpty() ? mainTask : fields[7],
                fields[8],
                Stream.of(fields[9].split(" "))
                        .filter(word -> !word.isEmpty())
                        .map(word -> Disk.Sign.valueOf(word.toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet()));
    }

    private static Place place(String word) {
        return Place.valueOf(word.replace('-', '_').toUpperCase(Locale.ROOT));
    }

    /** Only an allocation's own disk can move to another client, and only the shared folder is on all. */
    private static String storage(Allocation allocation, String name) {
        return name.startsWith("disk ") || name.contains("nonet-shared/") ? name : allocation.nodeName() + " " + name;
    }

    /** The paths that tasks without a file system of their own name. Nothing else tells where on the client they write. */
    static List<String> hostPaths(Group group) {
        return group.block().tasks().stream()
                .filter(task -> task.driver().equals("raw_exec"))
                .flatMap(task -> task.texts().get().stream())
                .flatMap(text -> PATH.matcher(text).results().map(MatchResult::group))
                .filter(path -> !OF_THE_NODE.matcher(path).matches())
                .distinct()
                .limit(MOST_PATHS)
                .toList();
    }

    private static Set<String> templates(Group group) {
        return group.block().tasks().stream()
                .flatMap(task -> task.templates().stream().map(template -> {
                    String destination = template.destination()
                            .replace("${NOMAD_TASK_DIR}", "local")
                            .replace("${NOMAD_ALLOC_DIR}", "../alloc")
                            .replaceFirst("^(\\.?/)+", "");
                    return destination.startsWith("../") ? destination.substring(3) : task.name() + "/" + destination;
                }))
                .collect(Collectors.toSet());
    }
}
