package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.junit.Story;
import io.nonet.trial.internal.facts.DataFiles;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds the files that a task writes only when it is told to stop. They show that it has kept something in its memory. */
final class Stops {
    private final Cluster cluster;
    private final Machines machines;
    private final TrialJobs jobs;
    private final Instant since;
    /** The ids of the allocations that are watched. */
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    /** The paths for each group of which a stop was seen, by its id. */
    private final Map<List<String>, Set<String>> written = new HashMap<>();

    /** @param since when the jobs were started, by the cluster's clock */
    Stops(Cluster cluster, Machines machines, TrialJobs jobs, Instant since) {
        this.cluster = cluster;
        this.machines = machines;
        this.jobs = jobs;
        this.since = since;
    }

    boolean wasSeen(Group group) {
        return written.containsKey(group.id());
    }

    Set<String> paths(Group group) {
        return written.getOrDefault(group.id(), Set.of());
    }

    /** Safe for use by several threads. */
    void watch(Group group, Allocation instance) {
        DiskReader.watchStop(machines, group, instance, since);
        watched.add(instance.id());
    }

    /**
     * What may be state among the files that an instance wrote only when it stopped. Empty unless it was watched, and has stopped.
     *
     * @param first its disk when it was first seen healthy
     * @param last its disk before the stop
     */
    Map<String, File> collect(Group group, Disk first, Disk last) {
        Allocation instance = last.allocation();
        Optional<Instant> told = watched.contains(instance.id()) ? toldToStop(group, instance) : Optional.empty();
        if (told.isEmpty()) {
            return Map.of();
        }
        watched.remove(instance.id());
        Map<String, File> files = DiskReader.writtenAtStop(machines, group, instance, told.get());
        files.entrySet()
                .removeIf(entry -> !DataFiles.mayBeState(entry.getValue())
                        || isRoutine(entry.getKey(), entry.getValue(), first, last));
        Set<String> paths = written.computeIfAbsent(group.id(), any -> new TreeSet<>());
        files.values().forEach(file -> paths.add(file.path()));
        return files;
    }

    /** Has Nomad replace an instance, only to see that. */
    void cause(Group group, Disk first, Disk last) {
        Allocation instance = last.allocation();
        watch(group, instance);
        new Story(cluster.timeline())
                .step(
                        "stop " + Phrases.name(instance) + " to see whether it writes files then",
                        () -> jobs.of(group).replace(group, instance));
        new Waits(cluster.timeline())
                .until(
                        "it has stopped",
                        Waits.RECOVERY.plus(group.killTimeout()),
                        Waits.that(() -> toldToStop(group, instance).isPresent()));
        collect(group, first, last);
    }

    /** Whether a file is as it was, or has changed before, as a heartbeat does. */
    private static boolean isRoutine(String key, File file, Disk first, Disk last) {
        File before = last.files().get(key);
        File atStart = first.files().get(key);
        return before != null && (before.hasContentOf(file) || atStart == null || !atStart.hasContentOf(before));
    }

    /** Empty until it has ended. */
    private Optional<Instant> toldToStop(Group group, Allocation instance) {
        return jobs.of(group).running.nomad().allocations().read(instance.id()).filter(Allocation::isEnded).stream()
                .flatMap(ended -> ended.taskStates().entrySet().stream())
                .flatMap(task -> task.getValue().events().stream()
                        .filter(EventType.KILLING::matches)
                        .flatMap(event -> Stream.ofNullable(event.time()))
                        .map(time -> time.plus(group.shutdownDelay(task.getKey()))))
                .min(Comparator.naturalOrder());
    }
}
