package io.nonet.cluster.internal.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.internal.evidence.ClusterState.Scoped;
import io.nonet.observe.Redaction;
import io.nonet.support.internal.VisibleText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a run's folder {@code tasks}: an overview, failed placements, failing checks, and a folder for each allocation with its
 * events and the output of its tasks. The folders are numbered, the worst allocation first.
 */
final class TaskFolder {
    public static final int MOST_ALLOCATIONS = 50;
    /** The size limit of the files of all allocations. */
    static final int MOST_BYTES = 4 << 20;

    private static final int MOST_CHARACTERS = 64 << 10;
    private static final int LONGEST_NAME = 60;

    private final ClusterState state;
    private final TaskLogs logs;
    private final Redaction redaction;
    private final Map<String, String> files = new LinkedHashMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private int folders;
    private long bytes;

    private TaskFolder(ClusterState state, TaskLogs logs, Redaction redaction) {
        this.state = state;
        this.logs = logs;
        this.redaction = redaction;
    }

    /** The texts, without secrets, by their paths in the run's folder. */
    public static Map<String, String> of(List<String> summary, ClusterState state, TaskLogs logs, Redaction redaction) {
        return new TaskFolder(state, logs, redaction).files(summary);
    }

    private Map<String, String> files(List<String> summary) {
        for (Scoped<Allocation> scoped : state.worstFirst()) {
            Allocation allocation = scoped.value();
            if (hasRoom(ClusterState.title(scoped) + ", " + allocation.clientStatus())) {
                String folder = folder(fileName(scoped.qualify(allocation.name())) + "-"
                        + fileName(ClusterState.shortId(allocation.id()) + "-" + allocation.clientStatus()));
                put(folder + "events.txt", bounded(events(scoped)));
                putLogs(folder, allocation.id());
            }
        }
        if (!state.listsAllocations()) {
            for (String id :
                    logs.all().stream().map(TaskLogs.Log::allocation).distinct().toList()) {
                if (hasRoom(id)) {
                    putLogs(folder(fileName(id)), id);
                }
            }
        }
        putList(
                "tasks/placements.txt",
                Stream.concat(state.failedPlacements(false).stream(), state.failedPlacements(true).stream()));
        putList(
                "tasks/checks.txt",
                state.checks().stream()
                        .map(check -> check.title() + ":\n" + check.output().strip() + "\n"));
        Stream<String> missing = Stream.of(
                        Stream.concat(state.gaps().stream(), logs.gaps().stream())
                                .map(gap -> "Could not read " + gap),
                        leftOut.stream().map(what -> "Left out for lack of room: " + what))
                .flatMap(lines -> lines);
        putList(
                "tasks/overview.txt",
                Stream.concat(
                        Stream.concat(
                                summary.stream(),
                                Stream.of(
                                        "",
                                        "A stream has no file if it is empty, or if its client has removed the allocation.")),
                        missing));
        return files;
    }

    private boolean hasRoom(String allocation) {
        boolean hasRoom = folders < MOST_ALLOCATIONS && bytes + 4L * MOST_CHARACTERS <= MOST_BYTES;
        if (!hasRoom) {
            leftOut.add("allocation " + allocation);
        }
        return hasRoom;
    }

    private String folder(String name) {
        return String.format(Locale.ROOT, "tasks/%02d-%s/", ++folders, name);
    }

    private void putLogs(String folder, String allocation) {
        Map<String, Integer> taken = new HashMap<>();
        for (TaskLogs.Log log : logs.of(allocation)) {
            String name = fileName(log.task());
            // Two tasks may get the same name, also on a file system that ignores case.
            int number = taken.merge(name.toLowerCase(Locale.ROOT) + "." + log.stream(), 1, Integer::sum);
            String path = folder + name + (number > 1 ? "~" + number : "") + "." + log.stream() + ".txt";
            if (bytes + log.text().getBytes(UTF_8).length <= MOST_BYTES) {
                put(path, log.text());
            } else {
                leftOut.add(path);
            }
        }
    }

    private void put(String path, String text) {
        files.put(path, text);
        bytes += text.getBytes(UTF_8).length;
    }

    private void putList(String path, Stream<String> lines) {
        String text = lines.map(line -> line + "\n").collect(Collectors.joining());
        if (!text.isEmpty()) {
            files.put(path, bounded(text));
        }
    }

    private static String events(Scoped<Allocation> scoped) {
        Allocation allocation = scoped.value();
        StringBuilder text = new StringBuilder("Allocation " + ClusterState.title(scoped) + "\n");
        text.append("ID: " + allocation.id() + "\nJob version: " + allocation.jobVersion() + "\n");
        text.append(("Status: " + allocation.clientStatus() + ". " + allocation.clientDescription()).strip() + "\n");
        text.append(("Desired: " + allocation.desiredStatus() + ". " + allocation.desiredDescription()).strip() + "\n");
        new TreeMap<>(allocation.taskStates()).forEach((name, task) -> {
            text.append("\nTask " + name + ": " + task.state() + (task.failed() ? ", failed" : "") + ", "
                    + task.restarts() + " restart(s)\n");
            for (TaskState.Event event : task.events()) {
                text.append("  " + event.time() + "  " + event.type() + ": " + event.displayMessage() + "\n");
            }
        });
        return text.toString();
    }

    private String bounded(String text) {
        String visible = VisibleText.ofLines(redaction.apply(text));
        return visible.length() <= MOST_CHARACTERS
                ? visible
                : visible.substring(0, MOST_CHARACTERS) + "\n[… the rest is left out]\n";
    }

    /** One part of a path, which needs no escaping in a link. */
    private String fileName(String name) {
        String plain = redaction.apply(name).replaceAll("[^A-Za-z0-9_.]+", "-").replaceAll("\\.{2,}", ".");
        String part = plain.substring(0, Math.min(plain.length(), LONGEST_NAME)).replaceAll("^[.-]+|[.-]+$", "");
        return part.isEmpty() ? "unnamed" : part;
    }
}
