package io.nonet.trial.internal.round;

import io.nonet.jobs.testing.TestingJob;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.Disk.Sign;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The disks of a task {@code db}, whose host name is the id of its allocation. */
public final class TestingDisks {
    private TestingDisks() {}

    /** Each file is {@code PATH CONTENT SIGN…}. The data folder is the first part of the path. */
    public static Disk disk(String id, Place place, String storage, String... files) {
        return new Disk(
                TestingJob.allocation(id, "g", "client", "running", Map.of()),
                Set.of(storage),
                Stream.of(files)
                        .map(text -> file(place, storage, List.of(text.trim().split(" +"))))
                        .collect(Collectors.toMap(File::path, file -> file)),
                List.of(),
                Map.of("db", id),
                Set.of(),
                Set.of(),
                List.of(),
                List.of(),
                List.of());
    }

    public static Disk container(String id, String... files) {
        return disk(id, Place.OTHER, "client container " + id, files);
    }

    /** The task {@code t} has left its volume {@code /data} empty, and has made these folders in its container. */
    public static DiskRecord withEmptyVolume(String... created) {
        Disk disk = new Disk(
                container("old").allocation(),
                Set.of(),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                Set.of(),
                List.of(new Disk.Folder("t", "/data")),
                Stream.of(created).map(path -> new Disk.Folder("t", path)).toList(),
                List.of());
        return replaced(disk, disk);
    }

    public static Disk volume(String id, String... files) {
        return disk(id, Place.VOLUME, "volume", files);
    }

    /** An instance whose files have not changed since its start, and its replacement. */
    public static DiskRecord replaced(Disk before, Disk after) {
        return replaced(before, before, after);
    }

    public static DiskRecord replaced(Disk atStart, Disk before, Disk after) {
        return new DiskRecord(
                Map.of(before.allocation().id(), atStart),
                List.of(new DiskRecord.Change(List.of(before), List.of(after))),
                true,
                Set.of(),
                Optional.empty());
    }

    private static File file(Place place, String storage, List<String> words) {
        String path = words.get(0);
        return new File(
                path,
                place,
                storage,
                words.get(1).length(),
                words.get(1),
                "db",
                path.substring(0, Math.max(0, path.indexOf('/', 1))),
                words.stream().skip(2).map(Sign::valueOf).collect(Collectors.toSet()));
    }
}
