package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells whether a task group has kept its data through a disturbance. It goes by the test records that Nonet wrote to the group's
 * databases, and for all else by its files.
 */
public final class GroupData {
    /** What became of the files, without the files of caches, and of servers whose records are all there. */
    public final DataLoss files;

    /** What it writes when it is told to stop, outside its caches. */
    public final List<String> atStop;

    /** The paths at which its images declare volumes that the job does not mount. */
    public final List<String> unnamedVolumes;

    public final List<EmptyVolumes> emptyVolumes;

    /** Whether a single instance had volumes, and its replacement has none of them. */
    public final boolean hasLeftItsVolumes;

    private final RoundRecord round;
    private final DiskRecord disks;
    private final Group group;

    /** The traffic of the services that got records, and are no caches. */
    public final List<Traffic> written;

    /** What else is known of a group whose files were lost. It may get its data back in a way that files do not show. */
    public enum Evidence {
        NONE,
        CHECK_PASSED,
        RECORDS_ARE_THERE,
        HAS_PEERS
    }

    GroupData(RoundRecord round, GroupRecord seen) {
        this.round = round;
        this.group = seen.group();
        this.written = round.trafficOf(group).stream()
                .filter(some ->
                        some.writes().isPresent() && !isCache(some.probe().service()))
                .toList();
        this.disks = seen.disks();
        Predicate<String> matters = path -> !round.limits().isInCache(path);
        this.atStop = disks.atStop().stream().filter(matters).toList();
        this.unnamedVolumes = disks.changes().stream()
                .flatMap(change -> change.before().stream())
                .flatMap(disk -> disk.unnamedVolumes().stream())
                .filter(matters)
                .distinct()
                .toList();
        this.emptyVolumes = isAllCache() ? List.of() : EmptyVolumes.of(seen, round.limits());
        this.hasLeftItsVolumes = round.isSingle(group)
                && disks.changes().stream()
                        .anyMatch(change -> !mounts(change.before()).isEmpty()
                                && Collections.disjoint(mounts(change.before()), mounts(change.after())));
        this.files = DataLoss.of(
                disks,
                file -> isCache(file)
                        || writes().anyMatch(one -> one.task().equals(file.task())
                                && one.areAllThere().orElse(false)),
                round.trafficOf(group).stream().anyMatch(some -> some.probe().asksForChanges()));
    }

    private static List<String> mounts(List<Disk> disks) {
        return disks.stream()
                .flatMap(disk -> disk.storages().stream())
                .filter(storage -> storage.matches("(?s)(\\S+ )?mount .*"))
                .toList();
    }

    private boolean isAllCache() {
        return !group.services().isEmpty() && group.services().stream().allMatch(service -> isCache(service.name()));
    }

    private boolean isCache(String service) {
        return round.limits().caches().contains(service);
    }

    /** Whether a file lies in a cache, or is of a service that is one. Unless its task is known, that has all files of its group. */
    private boolean isCache(Disk.File file) {
        return round.limits().isInCache(file.path()) || servesCache(file.task());
    }

    private boolean servesCache(String task) {
        return group.services().stream()
                .filter(service -> isCache(service.name()))
                .anyMatch(service -> taskOf(service).map(task::equals).orElse(true));
    }

    private Optional<String> taskOf(ServiceBlock service) {
        return round.trafficOf(group).stream()
                .filter(some -> some.probe().service().equals(service.name()))
                .flatMap(some -> some.writes().map(Writes::task).stream())
                .findFirst()
                .or(service::task);
    }

    public Stream<Writes> writes() {
        return written.stream().flatMap(some -> some.writes().stream());
    }

    /** Whether storage could be the reason for a loss. It keeps no two instances alike, and a replica gets its records from its primary. */
    public boolean dependsOnStorage() {
        return !round.impact().has(DisturbanceEffect.CUTS_PEERS)
                && (written.isEmpty()
                        || !written.stream().allMatch(some -> some.probe().speaks(ServiceProbe.Protocol.LOGINS)))
                && writes().allMatch(one -> one.notEverywhere() == 0);
    }

    /** Whether anything says that it has state, which is no cache. */
    public boolean mayHaveState() {
        return !isAllCache()
                && (files.outcomes().stream().anyMatch(outcome -> outcome.fate() != FileFate.NO_DATA)
                        || !unnamedVolumes.isEmpty()
                        || !atStop.isEmpty()
                        || !emptyVolumes.isEmpty()
                        || round.trafficOf(group).stream()
                                .filter(some -> !isCache(some.probe().service()))
                                .anyMatch(Traffic::showsState));
    }

    /** The empty volumes about which records say nothing. Beside a store, a task that serves a cache may leave its volume empty. */
    public List<EmptyVolumes> unexplainedVolumes() {
        boolean hasStore = written.stream().anyMatch(Traffic::hasAllRecords);
        return emptyVolumes.stream()
                .filter(empty -> !hasAllRecords(empty.task()) && !(hasStore && servesCache(empty.task())))
                .toList();
    }

    /** Whether records show that this task keeps its data. Those of another task say nothing about it. */
    private boolean hasAllRecords(String task) {
        List<String> withFiles = tasksThatKeptFiles();
        for (Traffic some : written) {
            // Nobody knows which task stores the user's own records, unless some have kept files.
            String owner = some.writes().orElseThrow().task();
            boolean isOwner = owner.isEmpty()
                    ? withFiles.isEmpty()
                            || withFiles.contains(task)
                            || group.mainTasks().count() == 1
                    : owner.equals(task);
            if (isOwner && some.hasAllRecords()) {
                return true;
            }
        }
        return false;
    }

    private List<String> tasksThatKeptFiles() {
        return files.files(FileFate.TAKEN_UP).stream().map(Disk.File::task).toList();
    }

    /** The paths that may be for data, of the main tasks of which neither records nor files show that they keep any. */
    public Stream<String> signsOfUnprovenTasks() {
        Stream<Disk.Folder> volumes = disks.changes().stream()
                .flatMap(change -> change.before().stream())
                .flatMap(disk -> disk.unnamedByTask().stream())
                .filter(volume -> unnamedVolumes.contains(volume.path()));
        Stream<Disk.Folder> left =
                files.files(FileFate.MAYBE_LEFT_BEHIND).stream().map(file -> new Disk.Folder(file.task(), file.path()));
        List<String> unproven = group.mainTasks()
                .map(TaskBlock::name)
                .filter(task -> !hasAllRecords(task) && !tasksThatKeptFiles().contains(task) && !servesCache(task))
                .toList();
        return Stream.concat(volumes, left)
                .filter(sign -> unproven.contains(sign.task()))
                .map(Disk.Folder::path)
                .distinct();
    }

    /** Empty if it has none, or nobody can tell. */
    public Optional<Boolean> isKept() {
        Optional<Boolean> byFiles = files.withData().filter(kept -> kept || evidence(false) == Evidence.NONE);
        return Stream.concat(writes().map(Writes::areAllThere), Stream.of(byFiles))
                .flatMap(Optional::stream)
                .reduce(Boolean::logicalAnd)
                .filter(kept -> !kept || writes().allMatch(one -> one.notRead().isEmpty()));
    }

    /** What may outrank its files. Nothing outranks a lost record. */
    public Evidence evidence(boolean checkPassed) {
        if (writes().anyMatch(one -> one.lost() + one.notEverywhere() > 0)) {
            return Evidence.NONE;
        }
        if (checkPassed) {
            return Evidence.CHECK_PASSED;
        }
        // Records say nothing of what the user's other requests have written.
        List<Traffic> ofUser = round.trafficOf(group).stream()
                .filter(some -> some.probe().asksForChanges())
                .toList();
        if (!ofUser.isEmpty() && ofUser.stream().allMatch(Traffic::hasAllRecords)) {
            return Evidence.RECORDS_ARE_THERE;
        }
        return round.members().hasPeers(group) ? Evidence.HAS_PEERS : Evidence.NONE;
    }
}
