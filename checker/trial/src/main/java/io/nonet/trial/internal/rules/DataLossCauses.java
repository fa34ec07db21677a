package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DATA_STAYS;
import static io.nonet.trial.internal.finding.FindingType.UNSAVED_WRITES;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.advice.DataAdvice;
import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Phrases;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The rules that explain lost data by where and when a task saves it. */
final class DataLossCauses {
    private DataLossCauses() {}

    /** Data was lost when a version took over that mounts a volume at another path. */
    static final class MovedMount implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.impact.has(DisturbanceEffect.CHANGES_FILE)
                    || !facts.data.isKept().equals(Optional.of(false))) {
                return;
            }
            for (DiskRecord.Change change : facts.seen.disks().changes()) {
                Map<String, Set<String>> after = foldersByVolume(change.after());
                foldersByVolume(change.before()).forEach((volume, before) -> {
                    Set<String> now = after.getOrDefault(volume, before);
                    if (Collections.disjoint(before, now)) {
                        report.add(
                                FindingType.MOVED_MOUNT,
                                "A volume of " + facts.group + " was mounted at " + Phrases.some(before)
                                        + ", and the version that took over mounts it at " + Phrases.some(now) + ".");
                    }
                });
            }
        }

        private static Map<String, Set<String>> foldersByVolume(List<Disk> disks) {
            return disks.stream()
                    .flatMap(disk -> disk.files().values().stream())
                    .filter(file ->
                            file.place() == Disk.Place.VOLUME && !file.folder().isEmpty())
                    .collect(Collectors.groupingBy(
                            Disk.File::storage,
                            TreeMap::new,
                            Collectors.mapping(
                                    Disk.File::folder, Collectors.<String, Set<String>>toCollection(TreeSet::new))));
        }
    }

    /** Data was lost because of where or when it was saved. */
    static final class NoLastingStorage implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            GroupData data = facts.data;
            if (!data.dependsOnStorage()) {
                return;
            }
            boolean wasStopped = facts.impact.stopsInstances();
            if (data.evidence(false) == GroupData.Evidence.NONE) {
                add(
                        DataAdvice.of(facts.group, facts.seen.disks(), data.files, wasStopped)
                                .withHostNames(data.files, facts.seen.disks()),
                        report);
            }
            data.writes()
                    .filter(one -> one.lost() > 0 && !one.looksLikeACache())
                    .forEach(writes -> {
                        String task = writes.task();
                        if (data.files.data().stream()
                                .noneMatch(file -> file.task().equals(task))) {
                            add(DataAdvice.forTask(facts.group, facts.seen.disks(), task, wasStopped), report);
                        }
                        // A server that is stopped in order saves all that it has.
                        if (!wasStopped || facts.killed.contains(task)) {
                            writes.weakness()
                                    .ifPresent(
                                            setting -> report.advise(DataAdvice.saveFirst(facts.group, task, setting)));
                        }
                    });
        }

        private static void add(DataAdvice found, Report report) {
            found.advice.forEach(report::advise);
            found.wrongMounts.forEach((block, text) -> report.add(FindingType.WRONG_MOUNT, block, text));
            found.obstacles.forEach(text -> report.add(DATA_STAYS, text));
        }
    }

    /**
     * Records were lost, no file was, and no other cause is known. So it must follow the other causes of a loss in {@code Rules}. A group that
     * calls others may have passed its records on.
     */
    static final class UnsavedWrites implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            GroupData data = facts.data;
            boolean hasAllFiles = !facts.seen.disks().changes().isEmpty()
                    && data.files.data().isEmpty()
                    && data.files
                            .files(FileFate.SHRUNK, FileFate.MAYBE_LEFT_BEHIND)
                            .isEmpty();
            boolean hasLostSome = data.dependsOnStorage() && data.writes().anyMatch(one -> one.lost() > 0);
            boolean callsOthers = facts.round.record.members().all().stream().anyMatch(facts.group::looksUp);
            if (hasLostSome && hasAllFiles && !callsOthers && !report.isExplained()) {
                String text = "Nonet saw no file with data that " + facts.group
                        + " has left behind. So its program probably had the lost records only in its memory.";
                report.add(UNSAVED_WRITES, text);
            }
        }
    }

    /**
     * A group that has lost records mounts nothing at a volume of its image. It follows the other causes of a loss in {@code Rules}, since some
     * of them tell that already.
     */
    static final class NothingMounted implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            List<String> paths = facts.data.unnamedVolumes;
            boolean hasLostSome = StoreFacts.of(facts).stream()
                    .anyMatch(store -> store.hasLostRecords() && store.writes().lost() > 0);
            boolean gotNewContainer =
                    facts.events.have(EventType.STARTED) && !facts.impact.has(DisturbanceEffect.CUTS_PEERS);
            boolean isTold = report.has(StoreCauses.UnsharedData.class)
                    || report.has(NoLastingStorage.class)
                    || report.has(MovedMount.class);
            if (hasLostSome && gotNewContainer && !paths.isEmpty() && !isTold) {
                report.add(
                        FindingType.NOTHING_MOUNTED,
                        "An image of " + facts.group + " declares a volume at " + Phrases.some(paths)
                                + ". Nothing is mounted there, so each new container starts empty.");
            }
        }
    }
}
