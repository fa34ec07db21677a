package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the instances of a group wrote, and their replacements do not have.
 *
 * <p>Nonet cannot know which files matter, so it goes by their names and places, and by whether they changed while the instance worked.
 *
 * @param data the paths of the files that look like data, each with its client
 * @param others the same for logs, caches, and what was written only at the start
 * @param smaller the paths of the data that an instance still has the place for, but less of since it was restarted
 * @param places where the data lies
 * @param hadData whether there was any
 * @param unseen the folders that have more files than were looked at
 */
public record DataLoss(
        Map<String, String> data,
        Map<String, String> others,
        Set<String> smaller,
        Set<Place> places,
        boolean hadData,
        Map<String, Place> unseen) {
    static final String ID = "data-left-behind";
    public static final DataLoss NONE = new DataLoss(Map.of(), Map.of(), Set.of(), Set.of(), false, Map.of());

    private static final Pattern OF_A_PROCESS = Pattern.compile(".*(?:[./]pid|\\.sock|\\.lock)");
    private static final Pattern DISPOSABLE = Pattern.compile(
            "(?i).*cache.*|(?:.*/)?(?:tmp|temp|logs?)/.*|.*\\.(?:tmp|out)|.*(?:access|error|debug|std)[^/]*log[^/]*");
    private static final Pattern DATABASE = Pattern.compile("(?i).*\\.(?:db|sqlite3?|rdb|mdb)");
    private static final Pattern TEMPORARY = Pattern.compile("^(?:/var)?/tmp/");
    /** Where data is kept, such a file may be the journal of a database. */
    private static final Pattern LOG = Pattern.compile("(?i).*[./]log(?:\\.[\\w.]+)?");

    /** What a group has lost in a round. */
    public static DataLoss of(DiskRecord disks) {
        return disks.changes().stream()
                .map(change -> of(disks.first(), change.before(), change.after()))
                .reduce(NONE, DataLoss::and);
    }

    /**
     * Compares the disks of a group's instances.
     *
     * @param first what each allocation had when it was first seen healthy, by its id
     * @param before the instances just before a disturbance
     * @param after the instances once the group is back
     */
    public static DataLoss of(Map<String, Disk> first, List<Disk> before, List<Disk> after) {
        Set<String> inUse =
                after.stream().flatMap(disk -> disk.storages().stream()).collect(Collectors.toSet());
        Set<String> old = before.stream().map(disk -> disk.allocation().id()).collect(Collectors.toSet());
        Map<String, String> data = new TreeMap<>();
        Map<String, String> others = new TreeMap<>();
        Set<Place> places = EnumSet.noneOf(Place.class);
        Set<String> smaller = new TreeSet<>();
        boolean hadData = false;
        for (Disk disk : before) {
            String id = disk.allocation().id();
            Disk atStart = first.getOrDefault(id, disk);
            List<Disk> heirs = after.stream()
                    .filter(next -> next.allocation().id().equals(id)
                            || !old.contains(next.allocation().id()))
                    .toList();
            boolean wentOn = heirs.stream()
                    .anyMatch(next -> starts(next).equals(starts(disk))
                            && next.allocation().id().equals(id));
            for (File file : disk.files().values()) {
                List<File> now = heirs.stream()
                        .flatMap(heir -> Stream.ofNullable(heir.files().get(file.path())))
                        .toList();
                boolean isData = isData(file, atStart);
                hadData |= isData;
                // Its own storage may be in use by an instance that is no heir, as a shared volume is.
                if (after.stream()
                        .anyMatch(next -> next.mayHide(file)
                                && (heirs.contains(next) || next.storages().contains(file.storage())))) {
                    continue;
                }
                if (inUse.contains(file.storage()) || now.stream().anyMatch(file::hasContentOf)) {
                    Stream<File> anywhere = after.stream()
                            .flatMap(next -> Stream.ofNullable(next.files().get(file.path())));
                    if (isData
                            && !wentOn
                            && anywhere.noneMatch(later -> later.hasContentOf(file)
                                    || (later.storage().equals(file.storage()) && later.size() >= file.size()))) {
                        smaller.add(file.path());
                    }
                } else if (isData) {
                    data.put(file.path(), disk.allocation().nodeName());
                    places.add(file.place());
                } else if (!isOfAProcess(file) && (now.isEmpty() || mayBeData(file) || hasChanged(file, atStart))) {
                    others.put(file.path(), disk.allocation().nodeName());
                }
            }
        }
        Map<String, Place> unseen = new TreeMap<>();
        Stream.concat(before.stream(), after.stream())
                .flatMap(disk -> disk.cuts().stream())
                .forEach(cut -> unseen.put(cut.folder().isEmpty() ? "/" : cut.folder(), cut.place()));
        return new DataLoss(data, others, smaller, places, hadData, unseen);
    }

    private static List<Instant> starts(Disk disk) {
        return disk.allocation().taskStates().values().stream()
                .flatMap(task -> Stream.ofNullable(task.startedAt()))
                .sorted()
                .toList();
    }

    /**
     * Whether a file counts as data.
     *
     * @param atStart the instance's disk when it was first seen healthy
     */
    public static boolean isData(File file, Disk atStart) {
        if (isOfAProcess(file) || isDisposable(file)) {
            return false;
        }
        File earlier = atStart.files().get(file.path());
        // Elsewhere a file that is only overwritten, such as a heartbeat, holds nothing of the past.
        return file.place() == Place.VOLUME
                || (mayBeData(file) ? hasChanged(file, atStart) : earlier == null || earlier.size() < file.size());
    }

    /** Whether a file has a place or a name that is meant for data, though it may never have changed. */
    public static boolean mayBeData(File file) {
        boolean isForData =
                switch (file.place()) {
                    case DATA, VOLUME, UNNAMED_VOLUME -> true;
                    case HOST_PATH -> !TEMPORARY.matcher(file.path()).find();
                    case LOCAL, OTHER -> false;
                };
        return !isOfAProcess(file)
                && !isDisposable(file)
                && (isForData || DATABASE.matcher(file.path()).matches());
    }

    private static boolean hasChanged(File file, Disk atStart) {
        File earlier = atStart.files().get(file.path());
        return earlier == null || !earlier.hasContentOf(file);
    }

    private static boolean isOfAProcess(File file) {
        return OF_A_PROCESS.matcher(file.path()).matches();
    }

    private static boolean isDisposable(File file) {
        // A task without a file system of its own can write to few other places.
        String path =
                file.place() == Place.HOST_PATH ? TEMPORARY.matcher(file.path()).replaceFirst("") : file.path();
        boolean isForData =
                Set.of(Place.DATA, Place.VOLUME, Place.UNNAMED_VOLUME).contains(file.place());
        return DISPOSABLE.matcher(path).matches()
                || (!isForData && LOG.matcher(path).matches());
    }

    /** This and what a later part of the same disturbance lost. */
    public DataLoss and(DataLoss later) {
        Map<String, String> allData = new TreeMap<>(later.data);
        allData.putAll(data);
        Map<String, String> allOthers = new TreeMap<>(later.others);
        allOthers.putAll(others);
        Set<Place> allPlaces = new HashSet<>(places);
        allPlaces.addAll(later.places);
        Set<String> allSmaller = new TreeSet<>(smaller);
        allSmaller.addAll(later.smaller);
        Map<String, Place> allUnseen = new TreeMap<>(unseen);
        allUnseen.putAll(later.unseen);
        return new DataLoss(allData, allOthers, allSmaller, allPlaces, hadData || later.hadData, allUnseen);
    }

    /** Whether the group came back with its data; empty if it wrote none, has less of it in the same place, or not all was looked at. */
    public Optional<Boolean> withData() {
        // Many images have more files than are looked at.
        boolean sawAll = unseen.values().stream().allMatch(Place.OTHER::equals);
        return data.isEmpty()
                ? Optional.of(true).filter(any -> hadData && smaller.isEmpty() && sawAll)
                : Optional.of(false);
    }

    /**
     * What the loss means for a group.
     *
     * @param checkPassed whether the user's check passed afterwards: the job may get its data back in a way that only that can see
     */
    public List<Finding> findings(Group group, boolean checkPassed) {
        List<Finding> findings = new ArrayList<>();
        if (!data.isEmpty()) {
            String text =
                    "The data of " + group + " was left behind: its replacement started without " + where(data) + ". ";
            findings.add(
                    checkPassed
                            ? Findings.note(ID, text + "Your check passed nevertheless.")
                            : Findings.failure(
                                    ID, text + "If the job gets it back or does not need it, show that with --check."));
        }
        if (!smaller.isEmpty()) {
            String text = "After its restart, " + group + " has less in " + Phrases.some(smaller)
                    + " than before, or nothing. ";
            findings.add(
                    checkPassed
                            ? Findings.note("data-shrunk", text + "Your check passed nevertheless.")
                            : Findings.failure("data-shrunk", text + "If it only tidied up, show that with --check."));
        }
        if (!others.isEmpty()) {
            findings.add(
                    Findings.note(
                            "other-files",
                            "The replacement in " + group + " does not have " + where(others)
                                    + ". Nonet takes that for a log, a cache or a file that is written anew, and not for data."));
        }
        return findings;
    }

    private static String where(Map<String, String> files) {
        return Phrases.some(files.keySet()) + ", written on " + Phrases.some(new TreeSet<>(files.values()));
    }
}
