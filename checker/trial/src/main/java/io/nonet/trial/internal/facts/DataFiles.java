package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.Disk.Sign;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which files of an allocation are data that must be kept. It goes by what the tasks do with them, then by their content and place,
 * and last by their names.
 *
 * <p>A file is data if one of these holds:
 *
 * <ul>
 *   <li>A task syncs it, or it is not text and a task holds it open for writing. The other files in its data folder are then data, too.
 *   <li>It lies in a volume that the job mounts, changes in {@code alloc/data} or in a volume that the image declares, or grows elsewhere.
 *   <li>While the user's requests write, it is one of ten or more new files in one place, or the program writes it at its stop under a name
 *       without a long number.
 * </ul>
 *
 * <p>Logs, temporary files and caches are not data. Where Nonet cannot tell, as with a file that is only overwritten, the result has a gap.
 */
public final class DataFiles {
    private static final Pattern OF_A_PROCESS =
            Pattern.compile(".*(?:[./]pid|\\.sock|[./]lock|/hsperfdata_[^/]*/\\d+)");
    private static final Pattern CACHE = Pattern.compile("(?i).*cache.*");
    private static final Pattern DISPOSABLE = Pattern.compile(CACHE + "|(?:.*/)?(?:tmp|temp)/.*|.*\\.tmp");
    private static final Pattern TEMPORARY = Pattern.compile("^(?:/var)?/tmp/");
    private static final Pattern NUMBERED = Pattern.compile(".*\\d{4}[^/]*");
    private static final Pattern OUTPUT =
            Pattern.compile("(?i)(?:.*/)?logs?/.*|.*\\.(?:out|err)|.*(?:access|error|debug|std)[^/]*log[^/]*");
    /** Where data is kept, such a file may be the journal of a database. */
    private static final Pattern LOG = Pattern.compile("(?i).*[./]log(?:\\.[\\w.]+)?");

    /** Web servers and runtimes make these at each start. */
    private static final Pattern SCRATCH_FOLDER = Pattern.compile(
            "(?i)/(?:dev|etc|proc|sys)/.*|.*[/_.-](?:tmp|temp|run|locks?|pids?|work|conf|config|sessions?|nginx|catalina)/.*");

    /** So many new files in one storage come from requests. A program that is idle makes few. */
    private static final int PILE = 10;

    /** How much speaks for a file being data, from least to most. */
    enum Weight {
        /** Empty, or of use only to the process that made it. */
        NOTHING,
        /** A log, a cache or a temporary file. */
        DISPOSABLE,
        /** Written at the start, as settings are, and not used since. */
        IDLE,
        UNSURE,
        DATA,
        /** Data by what a process does with it. The rest of its data folder belongs to it. */
        LIVE;

        boolean isAtLeast(Weight other) {
            return compareTo(other) >= 0;
        }
    }

    private final Disk disk;
    private final Disk atStart;
    private final Map<String, Weight> weights = new HashMap<>();

    /**
     * Weighs the files of a disk against what it had when its instance was first seen healthy.
     *
     * @param getsWrites whether the instance gets requests that are meant to change something
     */
    public DataFiles(Disk disk, Disk atStart, boolean getsWrites) {
        this.disk = disk;
        this.atStart = atStart;
        disk.files()
                .forEach((key, file) ->
                        weights.put(key, weigh(file, atStart.files().get(key))));
        weighPiles(getsWrites);
        // A next process looks for its state under a name that it knows. One with the time in it is more likely a dump
        // or a report.
        disk.files().forEach((key, file) -> {
            if (file.has(Sign.AT_STOP) && matches(NUMBERED, file)) {
                weights.put(key, Weight.UNSURE);
            }
        });
        List<File> live = disk.files().entrySet().stream()
                .filter(entry -> weight(entry.getKey()) == Weight.LIVE)
                .map(Map.Entry::getValue)
                .filter(file -> !file.folder().isEmpty())
                .toList();
        disk.files().forEach((key, file) -> {
            boolean mayBelong = weight(key) == Weight.IDLE
                    || weight(key) == Weight.UNSURE
                    || (weight(key) == Weight.DISPOSABLE && file.has(Sign.BINARY));
            if (mayBelong && live.stream().anyMatch(file::liesWith)) {
                weights.put(key, Weight.DATA);
            }
        });
    }

    /** Files that requests or a stop leave count wherever they lie. Only a cache that reads have filled does not. */
    private void weighPiles(boolean getsWrites) {
        Map<String, File> added = new HashMap<>(disk.files());
        added.entrySet()
                .removeIf(entry -> (atStart.files().containsKey(entry.getKey())
                                && !entry.getValue().has(Sign.AT_STOP))
                        || weight(entry.getKey()) == Weight.NOTHING
                        || isLog(entry.getValue())
                        || (!getsWrites && matches(CACHE, entry.getValue())));
        Function<File, List<?>> pile = file -> List.of(file.storage(), matches(CACHE, file));
        Map<List<?>, Long> sizes = added.values().stream().collect(Collectors.groupingBy(pile, Collectors.counting()));
        added.forEach((key, file) -> {
            Weight least = getsWrites && !matches(CACHE, file) ? Weight.DATA : Weight.UNSURE;
            if ((file.has(Sign.AT_STOP) || sizes.getOrDefault(pile.apply(file), 0L) >= PILE)
                    && !weight(key).isAtLeast(least)) {
                weights.put(key, least);
            }
        });
    }

    private static boolean isLog(File file) {
        return file.has(Sign.LOG) || matches(OUTPUT, file) || matches(LOG, file);
    }

    /** Whether a file that a program writes when it stops may be what it had in its memory. */
    public static boolean mayBeState(File file) {
        return weigh(file, null) != Weight.NOTHING && !isLog(file) && !matches(CACHE, file);
    }

    /** Whether a program may have made an empty folder for its data. */
    public static boolean mayBeForData(String folder) {
        return Stream.of(DISPOSABLE, OUTPUT, SCRATCH_FOLDER)
                .noneMatch(name -> name.matcher(folder + "/").matches());
    }

    Weight weight(String key) {
        return weights.getOrDefault(key, Weight.NOTHING);
    }

    /** Whether one of the files is data, or may be. */
    public boolean mayHoldData() {
        return weights.values().stream().anyMatch(weight -> weight.isAtLeast(Weight.UNSURE));
    }

    /** Whether a file that is no log has changed since the instance was first seen healthy. */
    public boolean haveChanged() {
        return disk.files().entrySet().stream()
                .anyMatch(entry -> weight(entry.getKey()) != Weight.NOTHING
                        && !entry.getValue().has(Sign.LOG)
                        && hasChanged(entry.getKey(), entry.getValue()));
    }

    boolean hasChanged(String key, File file) {
        File earlier = atStart.files().get(key);
        return earlier == null || !earlier.hasContentOf(file);
    }

    /** Whether a new file is data, or may be. */
    static boolean mayBeData(File file) {
        return weigh(file, null).isAtLeast(Weight.UNSURE);
    }

    /** @param earlier the file when its instance was first seen healthy */
    private static Weight weigh(File file, @Nullable File earlier) {
        boolean hasGrown = earlier != null && earlier.size() < file.size();
        boolean hasLogName = !file.has(Sign.BINARY)
                && (matches(OUTPUT, file) || (matches(LOG, file) && (file.has(Sign.DATED) || !isPlaceForData(file))));
        if (file.size() == 0) {
            return Weight.NOTHING;
        }
        // Some loggers sync, too, such as Erlang's.
        if (file.has(Sign.LOG) || (file.has(Sign.DATED) && hasLogName)) {
            boolean mayBeJournal = file.has(Sign.SYNCED) && isPlaceForData(file) && !hasLogName && !matches(LOG, file);
            return mayBeJournal ? Weight.UNSURE : Weight.DISPOSABLE;
        }
        if (file.has(Sign.SYNCED)) {
            return Weight.LIVE;
        }
        if (matches(OF_A_PROCESS, file)) {
            return Weight.NOTHING;
        }
        if (file.has(Sign.BINARY) && file.has(Sign.OPEN)) {
            return hasGrown || !hasDisposableName(file) ? Weight.LIVE : Weight.UNSURE;
        }
        // Processes also map files only to share memory.
        if (file.has(Sign.MAPPED)) {
            return isPlaceForData(file) && !hasDisposableName(file) ? Weight.LIVE : Weight.UNSURE;
        }
        return hasLogName || hasDisposableName(file) ? Weight.DISPOSABLE : weighByChange(file, earlier, hasGrown);
    }

    /** Weighs a file of which neither its use nor its name tells whether it is data. */
    private static Weight weighByChange(File file, @Nullable File earlier, boolean hasGrown) {
        // A log, or a list of events.
        if (file.has(Sign.DATED) && (file.has(Sign.OPEN) || file.place() == Place.OTHER)) {
            return hasGrown || file.has(Sign.OPEN) ? Weight.UNSURE : Weight.DISPOSABLE;
        }
        boolean hasChanged = earlier == null || !earlier.hasContentOf(file);
        if (isPlaceForData(file)) {
            return hasChanged || file.place() == Place.VOLUME ? Weight.DATA : Weight.UNSURE;
        }
        // A new file in a container may be an upload, or compiled code. One that is overwritten may be a state, or a
        // heartbeat.
        if (hasGrown || (earlier == null && file.place() != Place.OTHER)) {
            return Weight.DATA;
        }
        return hasChanged ? Weight.UNSURE : Weight.IDLE;
    }

    private static boolean isPlaceForData(File file) {
        return switch (file.place()) {
            case DATA, VOLUME, UNNAMED_VOLUME -> true;
            case HOST_PATH -> !TEMPORARY.matcher(file.path()).find();
            case LOCAL, OTHER -> false;
        };
    }

    private static boolean hasDisposableName(File file) {
        // A task without a file system of its own can write to few other places.
        return DISPOSABLE
                .matcher(
                        file.place() == Place.HOST_PATH
                                ? TEMPORARY.matcher(file.path()).replaceFirst("")
                                : file.path())
                .matches();
    }

    private static boolean matches(Pattern name, File file) {
        return name.matcher(file.path()).matches();
    }
}
