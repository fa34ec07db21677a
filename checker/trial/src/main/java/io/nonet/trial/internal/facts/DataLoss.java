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
public record DataLoss(List<FileOutcome> outcomes, Map<String, Place> unseen) {
    /** A user knows a database by the files that it works on, and by its large ones. */
    private static final Comparator<File> TELLING = Comparator.comparing((File file) -> !file.has(Disk.Sign.OPEN))
            .thenComparing(file -> !file.has(Disk.Sign.SYNCED))
            .thenComparing(Comparator.comparingLong(File::size).reversed())
            .thenComparing(File::path);

    public DataLoss {
        outcomes = List.copyOf(outcomes);
    }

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
        List<FileOutcome> outcomes = new ArrayList<>();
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
        return files(FileFate.LEFT_BEHIND, FileFate.NOT_USED, FileFate.NAMED_AFTER_HOST);
    }

    /** The files with one of these fates, the most telling first. */
    public List<File> files(FileFate... fates) {
        return with(fates).map(FileOutcome::file).sorted(TELLING).toList();
    }

    private Stream<FileOutcome> with(FileFate... fates) {
        return outcomes.stream().filter(outcome -> List.of(fates).contains(outcome.fate()));
    }

    /** Whether the group came back with its data; empty if it wrote none, or if Nonet cannot tell. */
    public Optional<Boolean> withData() {
        // Many images have more files than are looked at.
        boolean sawAll = unseen.values().stream().allMatch(Place.OTHER::equals);
        boolean isSure = sawAll
                && files(FileFate.SHRUNK, FileFate.MAYBE_LEFT_BEHIND, FileFate.MAYBE_NOT_USED)
                        .isEmpty();
        return data().isEmpty()
                ? Optional.of(true)
                        .filter(any -> isSure && !files(FileFate.TAKEN_UP).isEmpty())
                : Optional.of(false);
    }

    /** What Nonet cannot tell about a group's files. */
    public List<String> notChecked(Group group) {
        return unseen.keySet().stream()
                .map(folder -> "some files of " + group + " in " + folder + ", which has too many to look at")
                .toList();
    }

    public Optional<String> paths(FileFate... fates) {
        return Optional.of(files(fates).stream().map(File::path).distinct().toList())
                .filter(paths -> !paths.isEmpty())
                .map(Phrases::some);
    }

    public Optional<String> where(FileFate fate) {
        return paths(fate)
                .map(paths -> paths + ", written on "
                        + Phrases.some(with(fate)
                                .map(FileOutcome::client)
                                .distinct()
                                .sorted()
                                .toList()));
    }
}
