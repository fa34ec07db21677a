package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.trial.internal.facts.DataFiles;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Tracks the files that the jobs' allocations write, from their start on, so that lost data can be detected.
 *
 * <p>Once a group's files have changed, one allocation is watched with {@code strace} for 3 s before a disturbance. Files are compared by
 * their size and their first 64 KiB, and no content goes into a run. A disk that is {@code sticky} or migrates gets the file
 * {@code .nonet-disk} in a task's {@code local}, by which it is followed. This misses:
 *
 * <ul>
 *   <li>a program that syncs less often than the watch lasts;
 *   <li>reads on a {@code noatime} mount, and usually all but the first read after a write;
 *   <li>a stopped container that Docker removes before Nonet looks, as on a very busy host;
 *   <li>a path of the client that the job file does not name;
 *   <li>groups with more than twelve allocations, and files beyond 2000 in one place. These are out of scope, and never count as lost.
 * </ul>
 */
public final class Disks {
    /** Instances of a group are alike, and a look at one costs a command on its client. */
    private static final int MOST_PER_GROUP = 12;

    private static final int AT_ONCE = 4;

    /** Databases that do not sync each write do so about once a second. */
    private static final Duration TRACE = Duration.ofSeconds(3);

    private final Machines machines;
    private final TrialJobs jobs;
    private final boolean isWanted;
    private final Instant since;
    private final Stops stops;
    /** What each allocation had when it was first seen healthy. */
    private final Map<String, Disk> first = new ConcurrentHashMap<>();

    /** By the groups' ids, since a group keeps its files from one version to the next. */
    private final Set<List<String>> withData = ConcurrentHashMap.newKeySet();
    /** Those whose images declare a volume that nothing mounts. */
    private final Set<List<String>> withVolumes = ConcurrentHashMap.newKeySet();
    /** The keys of the files that an instance of a group synced, once one was watched. */
    private final Map<List<String>, Set<String>> synced = new ConcurrentHashMap<>();

    /**
     * Call it once the jobs are healthy, and before they get requests.
     *
     * @param isWanted if not, it looks at no file
     */
    public Disks(Cluster cluster, Machines machines, TrialJobs jobs, boolean isWanted) {
        this.isWanted = isWanted;
        this.machines = machines;
        this.jobs = jobs;
        this.since = jobs.running().stream()
                .flatMap(allocation -> Stream.ofNullable(allocation.createTime()))
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        this.stops = new Stops(cluster, machines, jobs, since);
        read();
    }

    /** The disks of the running instances. A group with more than twelve has none: nobody looked at them. */
    public Map<Group, List<Disk>> read() {
        List<Allocation> running = jobs.running();
        Map<Group, List<Disk>> disks = new HashMap<>();
        List<Runnable> looks = new ArrayList<>();
        for (Group group :
                jobs.groups().stream().filter(one -> whyNotRead(one).isEmpty()).toList()) {
            List<Disk> own = new CopyOnWriteArrayList<>();
            disks.put(group, own);
            running.stream()
                    .filter(group::has)
                    .forEach(allocation -> looks.add(() -> own.add(read(group, allocation))));
        }
        Parallel.forEach(AT_ONCE, looks, Runnable::run);
        return disks;
    }

    /**
     * As {@link #read}, and watches for some seconds which files a group syncs, the first time that its files have changed. That slows
     * one of its instances down, so call it only while nothing is measured.
     */
    public Map<Group, List<Disk>> readAndTrace() {
        Map<Group, List<Disk>> disks = read();
        List<Runnable> traces = new ArrayList<>();
        disks.forEach((group, own) -> own.stream()
                .filter(disk -> !synced.containsKey(group.id()) && files(disk).haveChanged())
                .findFirst()
                .ifPresent(disk -> traces.add(() -> trace(group, disk.allocation()))));
        Parallel.forEach(AT_ONCE, traces, Runnable::run);
        return traces.isEmpty() ? disks : read();
    }

    private void trace(Group group, Allocation allocation) {
        Map<String, Disk.File> files = new HashMap<>(
                DiskReader.read(machines, group, allocation, since, TRACE).files());
        files.values().removeIf(file -> !file.has(Disk.Sign.SYNCED));
        synced.put(group.id(), Set.copyOf(files.keySet()));
    }

    /** Call it before Nomad stops instances. It watches those of the groups whose files show no state otherwise. */
    public void watchStops() {
        List<Allocation> running = jobs.running();
        List<Runnable> watches = new ArrayList<>();
        jobs.groups().stream()
                .filter(group -> isUnknown(group) || !stops.paths(group).isEmpty())
                .forEach(group ->
                        running.stream().filter(group::has).forEach(one -> watches.add(() -> stops.watch(group, one))));
        Parallel.forEach(AT_ONCE, watches, Runnable::run);
    }

    /** An earlier disk, with what its instance has written when it stopped since. */
    public Disk withLastWrites(Group group, Disk disk) {
        Map<String, Disk.File> files = new HashMap<>(disk.files());
        files.putAll(stops.collect(group, firstOf(disk), disk));
        return disk.with(files);
    }

    /** Stops an instance of a group, if nothing else has shown whether that has state. Returns whether it has done so. */
    public boolean causeStop(Group group) {
        Optional<Allocation> instance =
                jobs.running().stream().filter(group::has).findFirst().filter(any -> isUnknown(group));
        instance.map(one -> read(group, one)).ifPresent(disk -> stops.cause(group, firstOf(disk), disk));
        return instance.isPresent();
    }

    private boolean isUnknown(Group group) {
        return whyNotRead(group).isEmpty()
                && !jobs.of(group).substitutes.standIns()
                && !withData.contains(group.id())
                && !stops.wasSeen(group);
    }

    private DataFiles files(Disk disk) {
        return new DataFiles(disk, firstOf(disk), false);
    }

    private Disk firstOf(Disk disk) {
        return first.getOrDefault(disk.allocation().id(), disk);
    }

    private Optional<String> whyNotRead(Group group) {
        return isWanted
                ? Optional.of("which has too many instances").filter(any -> group.count() > MOST_PER_GROUP)
                : Optional.of("which only nonet try looks at");
    }

    private Disk read(Group group, Allocation allocation) {
        Disk seen = DiskReader.read(machines, group, allocation, since, Duration.ZERO);
        Map<String, Disk.File> files = new HashMap<>(seen.files());
        synced.getOrDefault(group.id(), Set.of())
                .forEach(key -> files.computeIfPresent(key, (any, file) -> file.with(Disk.Sign.SYNCED)));
        Disk disk = seen.with(files);
        first.putIfAbsent(allocation.id(), disk);
        if (files(disk).mayHoldData()) {
            withData.add(group.id());
        }
        if (!disk.unnamedVolumes().isEmpty()) {
            withVolumes.add(group.id());
        }
        return disk;
    }

    /** What a round has to know of a group's files, if they have changed so. */
    public DiskRecord record(Group group, List<DiskRecord.Change> changes) {
        Map<String, Disk> own = new HashMap<>(first);
        own.keySet()
                .retainAll(changes.stream()
                        .flatMap(change -> change.before().stream())
                        .map(disk -> disk.allocation().id())
                        .toList());
        return new DiskRecord(
                own,
                changes,
                withData.contains(group.id()) || withVolumes.contains(group.id()),
                stops.paths(group),
                whyNotRead(group));
    }
}
