package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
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
 * What became of the files that the instances of a group wrote.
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
        /** The same, and both copies have their container's host name in their path. */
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
    static DataLoss of(DiskRecord disks, Predicate<File> ignored, boolean getsWrites) {
        List<Outcome> outcomes = new ArrayList<>();
        Map<String, Place> unseen = new TreeMap<>();
        for (DiskRecord.Change change : disks.changes()) {
            for (Disk disk : change.before()) {
                Disk atStart = disks.first().getOrDefault(disk.allocation().id(), disk);
                Disk old = without(ignored, disk);
                DataFiles files = new DataFiles(old, atStart, getsWrites);
                outcomes.addAll(new Handover(old, files, change.before(), change.after()).outcomes());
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

    /** What else is known of a group whose files were lost. It may get its data back in a way that files do not show. */
    enum Evidence {
        NONE,
        CHECK_PASSED,
        RECORDS_ARE_THERE,
        HAS_PEERS
    }

    /** What the loss means for a group. */
    List<Finding> findings(Group group, Evidence evidence) {
        List<Finding> findings = new ArrayList<>();
        String excuse = "If the job gets it back, show that with --check; if it does not need it, say so with --cache.";
        where(Fate.LEFT_BEHIND)
                .map(files -> "The data of " + group + " was left behind: its replacement started without " + files)
                .ifPresent(text -> findings.add(loss(FindingType.DATA_LEFT_BEHIND, text, excuse, evidence)));
        paths(Fate.NOT_USED, Fate.NAMED_AFTER_HOST)
                .map(files -> "The data of " + group + " is still there, but its replacement made new files beside it,"
                        + " and does not use " + files)
                .ifPresent(text -> findings.add(loss(FindingType.DATA_NOT_USED, text, excuse, evidence)));
        paths(Fate.SHRUNK)
                .map(files -> "After its restart, " + group + " has less in " + files + " than before, or nothing")
                .ifPresent(text -> findings.add(loss(
                        FindingType.DATA_SHRUNK, text, "If it only tidied up, show that with --check.", evidence)));
        where(Fate.NO_DATA)
                .ifPresent(
                        files -> findings.add(
                                FindingType.OTHER_FILES.finding(
                                        "The replacement in " + group + " does not have " + files
                                                + ". Nonet takes that for a log, a cache or a file that is written anew, and not for data.")));
        return findings;
    }

    private static Finding loss(FindingType type, String text, String excuse, Evidence evidence) {
        return switch (evidence) {
            case NONE -> type.finding(text + ". " + excuse);
            case CHECK_PASSED -> type.excused(text + ". Your check passed nevertheless.", Optional.empty());
            case RECORDS_ARE_THERE -> type.excused(text + ". Your records were there nevertheless.", Optional.empty());
            case HAS_PEERS ->
                FindingType.NOT_SHOWN.finding(text
                        + ". Nonet cannot tell whether its peers gave that back; show it with --records or --check.");
        };
    }

    /** What Nonet cannot tell about a group's files. */
    List<String> notChecked(Group group) {
        List<String> open = new ArrayList<>();
        paths(Fate.MAYBE_LEFT_BEHIND)
                .ifPresent(files ->
                        open.add("whether " + group + " needs " + files + ", which its replacement did not get"));
        paths(Fate.MAYBE_NOT_USED)
                .filter(any -> data().isEmpty())
                .ifPresent(files -> open.add("whether " + group + " still uses what it wrote to " + files));
        unseen.keySet()
                .forEach(folder ->
                        open.add("some files of " + group + " in " + folder + ", which has too many to look at"));
        return open;
    }

    private Optional<String> paths(Fate... fates) {
        return Optional.of(files(fates).stream().map(File::path).distinct().toList())
                .filter(paths -> !paths.isEmpty())
                .map(Phrases::some);
    }

    private Optional<String> where(Fate fate) {
        return paths(fate)
                .map(paths -> paths + ", written on "
                        + Phrases.some(with(fate)
                                .map(Outcome::client)
                                .distinct()
                                .sorted()
                                .toList()));
    }
}
