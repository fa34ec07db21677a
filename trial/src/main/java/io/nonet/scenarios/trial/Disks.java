package io.nonet.scenarios.trial;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Parallel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Follows what the instances of the jobs write, from their start on. */
final class Disks {
    /** Instances of a group are alike, and a look at one costs a command on its client. */
    private static final int MOST_PER_GROUP = 12;

    private static final int AT_ONCE = 4;

    private final Cluster cluster;
    private final Jobs jobs;
    private final Instant since;
    /** What each allocation had when it was first seen healthy. */
    private final Map<String, Disk> first = new ConcurrentHashMap<>();

    private final Set<Group> withData = ConcurrentHashMap.newKeySet();

    /** Call it once the jobs are healthy, and before they get requests. */
    Disks(Cluster cluster, Jobs jobs) {
        this.cluster = cluster;
        this.jobs = jobs;
        this.since = jobs.running().stream()
                .flatMap(allocation -> Stream.ofNullable(allocation.createTime()))
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        read();
    }

    /** The disks of the running instances. A group with more than twelve has none: nobody looked at them. */
    Map<Group, List<Disk>> read() {
        List<Allocation> running = jobs.running();
        Map<Group, List<Disk>> disks = new HashMap<>();
        List<Runnable> looks = new ArrayList<>();
        for (Group group : jobs.groups().stream().filter(Disks::covers).toList()) {
            List<Disk> own = new CopyOnWriteArrayList<>();
            disks.put(group, own);
            running.stream()
                    .filter(group::has)
                    .forEach(allocation -> looks.add(() -> own.add(read(group, allocation))));
        }
        Parallel.forEach(AT_ONCE, looks, Runnable::run);
        return disks;
    }

    static boolean covers(Group group) {
        return group.count <= MOST_PER_GROUP;
    }

    private Disk read(Group group, Allocation allocation) {
        Disk disk = Disk.read(cluster, group, allocation, since);
        Disk atStart = first.computeIfAbsent(allocation.id(), id -> disk);
        if (disk.files().values().stream()
                .anyMatch(file -> DataLoss.mayBeData(file) || DataLoss.isData(file, atStart))) {
            withData.add(group);
        }
        return disk;
    }

    DataLoss compare(List<Disk> before, List<Disk> after) {
        return DataLoss.of(first, before, after);
    }

    /** Whether an instance of the group has written something that looks like data. */
    boolean wroteData(Group group) {
        return withData.contains(group);
    }
}
