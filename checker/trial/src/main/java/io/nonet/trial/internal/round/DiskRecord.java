package io.nonet.trial.internal.round;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records how the files of a group's allocations have changed during one disturbance.
 *
 * @param first what each of them had when it was first seen healthy, by the id of its allocation
 * @param changes one for each time that the group was disturbed and came back
 * @param wroteData whether an instance has written something that looks like data, in this round or an earlier one, or has a volume
 *     of its image for that
 * @param atStop the paths of what an instance wrote when it was told to stop, in this round or an earlier one
 * @param notRead why nobody looked at its files; empty if somebody did
 */
public record DiskRecord(
        Map<String, Disk> first,
        List<Change> changes,
        boolean wroteData,
        Set<String> atStop,
        Optional<String> notRead) {
    public DiskRecord {
        first = Collections.unmodifiableMap(new TreeMap<>(first));
        changes = List.copyOf(changes);
        atStop = Collections.unmodifiableSet(new TreeSet<>(atStop));
    }

    /**
     * The disks of all instances.
     *
     * @param before just before a disturbance
     * @param after once the group is back
     */
    public record Change(List<Disk> before, List<Disk> after) {
        public Change {
            before = List.copyOf(before);
            after = List.copyOf(after);
        }
    }
}
