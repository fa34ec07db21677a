package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells whether the files that the allocations of a task group wrote have survived a disturbance.
 *
 * @param unseen the folders that have more files than were looked at
 */
public record DataLoss(List<Outcome> outcomes, Map<String, Place> unseen) {
    /** A user knows a database by the files that it works on, and by its large ones. */
    private static final Comparator<File> TELLING = Comparator.comparing((File file) -> !file.has(Disk.Sign.OPEN))
            .thenComparing(file -> !file.has(Disk.Sign.SYNCED))
            .thenComparing(Comparator.comparingLong(File::size).reversed())
            .thenComparing(File::path);

    public DataLoss {
        outcomes = List.copyOf(outcomes);
    }

    /** What became of a file. */
    public enum Fate {
        /** Data whose process went on, or in a storage whose files the new process uses. */
        TAKEN_UP,
        /** Data that the replacement does not have. */
        LEFT_BEHIND,
        /** Data that is still there, while the replacement works on a new copy beside it. */
        NOT_USED,
        /** Data that is still there beside a new copy, where both copies have their container's host name in their path. */
        NAMED_AFTER_HOST,
        /** Data that is smaller or gone since a restart, while nothing beside it has taken its place. */
        SHRUNK,
        /** The replacement did not get it, and it may be data. */
        MAYBE_LEFT_BEHIND,
        /** Data in a storage that is still there, with no sign that the replacement uses it. */
        MAYBE_NOT_USED,
        /** The replacement does not have it, and it is no data. */
        NO_DATA
    }

    /** A file, its fate, and the client on which it was written. */
    public record Outcome(File file, Fate fate, String client) {}

    /** What a group has lost in a round. */
    public static DataLoss of(DiskRecord disks) {
        return of(disks, file -> false, false);
    }

    /**
     * What a group has lost in a round, as if the ignored files had never been written.
     *
     * @param getsWrites whether it gets requests that are meant to change something
     */
    public static DataLoss of(DiskRecord disks, Predicate<File> ignored, boolean getsWrites) {
        List<Outcome> outcomes = new ArrayList<>();
        Map<String, Place> unseen = new TreeMap<>();
        for (DiskRecord.Change change : disks.changes()) {
            for (Disk disk : change.before()) {
                Disk atStart = disks.first().getOrDefault(disk.allocation().id(), disk);
                Disk old = without(ignored, disk);
                DataFiles files = new DataFiles(old, atStart, getsWrites);
                outcomes.addAll(new FileHandover(old, files, change.before(), change.after()).outcomes());
            }
            Stream.concat(change.before().stream(), change.after().stream())
                    .flatMap(disk -> disk.cuts().stream())
                    .forEach(cut -> {
                        // The key of a file in a container starts with its task.
                        String folder = cut.folder().replaceFirst("^[^/]*:", "");
                        unseen.put(folder.isEmpty() ? "/" : folder, cut.place());
                    });
        }
        return new DataLoss(outcomes, unseen);
    }

    private static Disk without(Predicate<File> ignored, Disk disk) {
        Map<String, File> files = new HashMap<>(disk.files());
        files.values().removeIf(ignored);
        return disk.with(files);
    }

    /** The data that replacements run without. */
    public List<File> data() {
        return files(Fate.LEFT_BEHIND, Fate.NOT_USED, Fate.NAMED_AFTER_HOST);
    }

    /** The files with one of these fates, the most telling first. */
    public List<File> files(Fate... fates) {
        return with(fates).map(Outcome::file).sorted(TELLING).toList();
    }

    private Stream<Outcome> with(Fate... fates) {
        return outcomes.stream().filter(outcome -> List.of(fates).contains(outcome.fate()));
    }

    /** Whether the group came back with its data; empty if it wrote none, or if Nonet cannot tell. */
    public Optional<Boolean> withData() {
        // Many images have more files than are looked at.
        boolean sawAll = unseen.values().stream().allMatch(Place.OTHER::equals);
        boolean isSure = sawAll
                && files(Fate.SHRUNK, Fate.MAYBE_LEFT_BEHIND, Fate.MAYBE_NOT_USED)
                        .isEmpty();
        return data().isEmpty()
                ? Optional.of(true)
                        .filter(any -> isSure && !files(Fate.TAKEN_UP).isEmpty())
                : Optional.of(false);
    }

    /** What Nonet cannot tell about a group's files. */
    public List<String> notChecked(Group group) {
        return unseen.keySet().stream()
                .map(folder -> "some files of " + group + " in " + folder + ", which has too many to look at")
                .toList();
    }

    public Optional<String> paths(Fate... fates) {
        return Optional.of(files(fates).stream().map(File::path).distinct().toList())
                .filter(paths -> !paths.isEmpty())
                .map(Phrases::some);
    }

    public Optional<String> where(Fate fate) {
        return paths(fate)
                .map(paths -> paths + ", written on "
                        + Phrases.some(with(fate)
                                .map(Outcome::client)
                                .distinct()
                                .sorted()
                                .toList()));
    }
}
