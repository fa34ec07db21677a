package io.nonet.trial.internal.facts;

import io.nonet.client.nomad.TaskState;
import io.nonet.trial.internal.facts.DataFiles.Weight;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Sign;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells whether the files of one allocation have reached its replacement after a disturbance. */
final class FileHandover {
    private final Disk old;
    private final DataFiles files;
    private final List<Disk> after;
    /** The instance itself, and all new ones. */
    private final List<Disk> heirs;

    private final Set<String> contents;
    private final Map<List<String>, Boolean> takenUp = new HashMap<>();

    /**
     * @param old the instance just before the disturbance
     * @param before all instances then
     * @param after all instances once the group is back
     */
    FileHandover(Disk old, DataFiles files, List<Disk> before, List<Disk> after) {
        this.old = old;
        this.files = files;
        this.after = after;
        this.heirs = after.stream()
                .filter(next -> areOne(next, old) || before.stream().noneMatch(other -> areOne(next, other)))
                .toList();
        this.contents = heirs.stream()
                .flatMap(heir -> heir.files().values().stream())
                .map(FileHandover::content)
                .collect(Collectors.toSet());
    }

    /** One for each file that matters, or that a user may miss. */
    List<FileOutcome> outcomes() {
        List<FileOutcome> outcomes = new ArrayList<>();
        old.files()
                .forEach((key, file) -> fate(key, file)
                        .ifPresent(fate -> outcomes.add(
                                new FileOutcome(file, fate, old.allocation().nodeName()))));
        return outcomes;
    }

    private Optional<FileFate> fate(String key, File file) {
        Weight weight = files.weight(key);
        // Its own storage may be in use by an instance that is no heir, as a shared volume is.
        boolean isHidden = after.stream()
                .anyMatch(next -> next.mayHide(key, file)
                        && (isHeir(next) || next.storages().contains(file.storage())));
        if (weight == Weight.NOTHING || isHidden) {
            return Optional.empty();
        }
        if (after.stream().anyMatch(next -> next.storages().contains(file.storage()))) {
            return weight.isAtLeast(Weight.DATA) ? inKeptStorage(key, file) : Optional.empty();
        }
        if (versions(heirs, key).anyMatch(file::hasContentOf)) {
            if (weight.isAtLeast(Weight.DATA) && isTakenUp(key, file)) {
                return Optional.of(FileFate.TAKEN_UP);
            }
            // A new database equals one that nobody has written to.
            return Optional.of(FileFate.MAYBE_LEFT_BEHIND).filter(any -> weight == Weight.LIVE);
        }
        // In a data folder, a name carries meaning, too.
        if (!weight.isAtLeast(Weight.DATA) && contents.contains(content(file))) {
            return Optional.empty();
        }
        return switch (weight) {
            case LIVE, DATA -> Optional.of(FileFate.LEFT_BEHIND);
            case UNSURE -> Optional.of(FileFate.MAYBE_LEFT_BEHIND);
            default ->
                Optional.of(FileFate.NO_DATA)
                        .filter(any -> versions(heirs, key).findAny().isEmpty() || files.hasChanged(key, file));
        };
    }

    private Optional<FileFate> inKeptStorage(String key, File file) {
        if (wentOn(task -> true)) {
            return Optional.of(FileFate.TAKEN_UP);
        }
        boolean isWhole = versions(after, key)
                .anyMatch(later -> later.hasContentOf(file)
                        || (later.storage().equals(file.storage()) && later.size() >= file.size()));
        boolean isInUse = wentOn(file.task()::equals) || isStorageTakenUp(file);
        if (!isWhole && !wasTidied(key, file)) {
            return Optional.of(FileFate.SHRUNK);
        }
        boolean isUntouched = versions(after, key).allMatch(later -> !isUsed(later) && !later.has(Sign.WRITTEN));
        if (isWhole && isUntouched && hasTwinNamedAfterHost(key, file)) {
            return Optional.of(isInUse ? FileFate.MAYBE_NOT_USED : FileFate.NAMED_AFTER_HOST);
        }
        if (isInUse) {
            return Optional.of(FileFate.TAKEN_UP);
        }
        boolean isReplaced = isWhole && isUntouched && files.weight(key) == Weight.LIVE && hasOpenTwin(key, file);
        return Optional.of(isReplaced ? FileFate.NOT_USED : FileFate.MAYBE_NOT_USED);
    }

    /** Whether these tasks still have the processes that they had. */
    private boolean wentOn(Predicate<String> tasks) {
        return heirs.stream()
                .anyMatch(next -> areOne(next, old) && starts(next, tasks).equals(starts(old, tasks)));
    }

    /** Where some files are live, only those prove anything: a program also reads its old settings when it opens a new database. */
    private boolean isStorageTakenUp(File file) {
        return takenUp.computeIfAbsent(List.of(file.task(), file.storage()), any -> {
            Map<String, File> data = new HashMap<>(old.files());
            data.entrySet()
                    .removeIf(entry -> !files.weight(entry.getKey()).isAtLeast(Weight.DATA)
                            || !entry.getValue().storage().equals(file.storage())
                            || !entry.getValue().task().equals(file.task()));
            boolean hasLive = data.keySet().stream().anyMatch(key -> files.weight(key) == Weight.LIVE);
            return data.entrySet().stream()
                    .filter(entry -> !hasLive
                            || files.weight(entry.getKey()) == Weight.LIVE
                            || entry.getValue().has(Sign.BINARY))
                    .anyMatch(entry -> isTakenUp(entry.getKey(), entry.getValue()));
        });
    }

    /** Whether a new process holds this very file, has read it, or went on writing it. */
    private boolean isTakenUp(String key, File file) {
        return versions(heirs, key)
                .filter(later -> later.has(Sign.INHERITED) && later.size() >= file.size())
                .anyMatch(later -> isUsed(later) || (later.has(Sign.WRITTEN) && later.size() > file.size()));
    }

    private static boolean isUsed(File file) {
        return file.has(Sign.HELD) || file.has(Sign.READ);
    }

    /** Whether other data appeared, grew or changed in its folder, as after a checkpoint or a compaction. */
    private boolean wasTidied(String key, File file) {
        return after.stream().flatMap(next -> next.files().entrySet().stream()).anyMatch(entry -> {
            File now = entry.getValue();
            if (entry.getKey().equals(key) || !now.liesWith(file)) {
                return false;
            }
            File then = old.files().get(entry.getKey());
            return then == null
                    ? DataFiles.mayBeData(now)
                    : files.weight(entry.getKey()).isAtLeast(Weight.UNSURE)
                            && now.size() >= then.size()
                            && !now.hasContentOf(then);
        });
    }

    private boolean hasTwinNamedAfterHost(String key, File file) {
        String name = old.hostNames().getOrDefault(file.task(), "");
        return !name.isEmpty()
                && key.contains(name)
                && heirs.stream().anyMatch(heir -> {
                    String twin = key.replace(name, heir.hostNames().getOrDefault(file.task(), name));
                    return !old.files().containsKey(twin) && heir.files().containsKey(twin);
                });
    }

    /** Whether a new process writes to a new file of this name in a sibling folder. */
    private boolean hasOpenTwin(String key, File file) {
        return heirs.stream()
                .flatMap(heir -> heir.files().entrySet().stream())
                .filter(entry ->
                        entry.getValue().has(Sign.OPEN) || entry.getValue().has(Sign.MAPPED))
                .filter(entry -> entry.getValue().storage().equals(file.storage())
                        && !old.files().containsKey(entry.getKey()))
                .anyMatch(entry ->
                        differInOneFolder(key.split("/", -1), entry.getKey().split("/", -1)));
    }

    private static boolean differInOneFolder(String[] one, String[] other) {
        return one.length == other.length
                && one[one.length - 1].equals(other[one.length - 1])
                && IntStream.range(0, one.length)
                                .filter(level -> !one[level].equals(other[level]))
                                .mapToObj(level -> List.of(one[level], other[level]))
                                .distinct()
                                .count()
                        == 1;
    }

    private boolean isHeir(Disk disk) {
        return heirs.stream().anyMatch(heir -> areOne(heir, disk));
    }

    private static Stream<File> versions(List<Disk> disks, String key) {
        return disks.stream().map(disk -> disk.files().get(key)).filter(Objects::nonNull);
    }

    private static String content(File file) {
        return file.size() + " " + file.checksum();
    }

    private static boolean areOne(Disk one, Disk other) {
        return one.allocation().id().equals(other.allocation().id());
    }

    private static List<Instant> starts(Disk disk, Predicate<String> tasks) {
        // Older rounds do not say whose a file is.
        return disk.allocation().taskStates().entrySet().stream()
                .filter(task -> tasks.test(task.getKey()) || tasks.test(""))
                .map(Map.Entry::getValue)
                .map(TaskState::startedAt)
                .flatMap(Stream::ofNullable)
                .sorted()
                .toList();
    }
}
