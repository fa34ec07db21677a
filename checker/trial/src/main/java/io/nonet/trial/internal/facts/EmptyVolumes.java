package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Limits;
import java.util.List;
import java.util.stream.Stream;

/**
 * The volumes and other places for data that a task has left empty in all its allocations.
 *
 * @param instead where in its container it has made folders or opened files that may be for data
 */
public record EmptyVolumes(String task, List<String> paths, List<String> instead) {
    static List<EmptyVolumes> of(GroupRecord seen, Limits limits) {
        List<Disk> disks = seen.disks().changes().stream()
                .flatMap(change -> Stream.concat(change.before().stream(), change.after().stream()))
                .toList();
        boolean usesItsDisk = seen.group().block().disk().moves()
                && disks.stream()
                        .flatMap(disk -> disk.files().values().stream())
                        .anyMatch(file -> file.place() == Disk.Place.LOCAL);
        // A disk that follows its instance needs no data once the user has named the files that are written.
        boolean writesToCache = disks.stream()
                .flatMap(disk -> disk.files().values().stream())
                .anyMatch(file -> limits.isInCache(file.path()));
        return seen.group()
                .mainTasks()
                .map(task -> of(task.name(), disks, limits))
                .filter(one -> !one.paths().isEmpty() && !usesItsDisk)
                .filter(one ->
                        !(writesToCache && one.isOnlyItsDisk() && one.instead().isEmpty()))
                .toList();
    }

    /** Whether that place is the {@code ephemeral_disk}, which moves with the instance. */
    public boolean isOnlyItsDisk() {
        return paths.stream().allMatch(path -> path.matches("/?alloc/data"));
    }

    private static EmptyVolumes of(String task, List<Disk> disks, Limits limits) {
        Stream<String> paths = disks.stream()
                .flatMap(disk -> disk.unused().stream())
                .filter(one -> one.task().equals(task)
                        && disks.stream().allMatch(disk -> disk.unused().contains(one)))
                .map(Disk.Folder::path);
        Stream<String> opened = disks.stream()
                .flatMap(disk -> disk.files().values().stream())
                .filter(file -> file.task().equals(task) && file.isInContainer() && file.has(Disk.Sign.OPEN))
                .filter(file -> DataFiles.mayBeState(file) && DataFiles.mayBeForData(file.path()))
                .map(Disk.File::path);
        Stream<String> created = disks.stream()
                .flatMap(disk -> disk.created().stream())
                .filter(one -> one.task().equals(task) && DataFiles.mayBeForData(one.path()))
                .map(Disk.Folder::path);
        return new EmptyVolumes(
                task, withoutCaches(paths, limits), withoutCaches(Stream.concat(opened, created), limits));
    }

    private static List<String> withoutCaches(Stream<String> paths, Limits limits) {
        return paths.filter(path -> !limits.isInCache(path)).distinct().toList();
    }
}
