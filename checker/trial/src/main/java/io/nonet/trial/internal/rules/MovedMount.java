package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.GroupFacts;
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

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: data was lost when a version took over
 * that mounts a volume at another path.
 */
final class MovedMount implements Rule<GroupFacts> {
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
