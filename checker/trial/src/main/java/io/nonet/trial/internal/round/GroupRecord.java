package io.nonet.trial.internal.round;

import io.nonet.client.nomad.Allocation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records what happened to one task group in a round, which is one run of a disturbance such as a drain.
 *
 * @param pinnedTo the only client that may run it, in a cluster of several
 * @param wasSpared whether the disturbance hits single groups, and not this one
 * @param before the allocations that ran when the round began
 * @param seen those that have run since then, with their latest events
 * @param after those that ran at its end
 * @param hasHealthy whether one of these was healthy
 * @param down when it had no healthy instance
 * @param copies present if more of it ran than its count
 * @param output of the first task that ended by itself
 */
public record GroupRecord(
        Group group,
        Optional<String> pinnedTo,
        boolean wasSpared,
        List<Allocation> before,
        List<Allocation> seen,
        List<Allocation> after,
        boolean hasHealthy,
        Optional<Span> down,
        Optional<Copies> copies,
        List<String> output,
        DiskRecord disks) {
    public GroupRecord {
        before = List.copyOf(before);
        seen = List.copyOf(seen);
        after = List.copyOf(after);
        output = List.copyOf(output);
    }

    /**
     * The most copies of a group that ran at once.
     *
     * @param clients the name of each copy's
     * @param longest the longest time with too many; zero if only one look showed them
     */
    public record Copies(List<String> clients, Duration longest) {
        public Copies {
            clients = List.copyOf(clients);
        }
    }

    GroupRecord with(DiskRecord others) {
        return new GroupRecord(
                group, pinnedTo, wasSpared, before, seen, after, hasHealthy, down, copies, output, others);
    }

    public boolean stillRuns(Allocation old) {
        return after.stream().anyMatch(one -> one.id().equals(old.id()));
    }

    public static Set<String> clients(List<Allocation> allocations) {
        return allocations.stream().map(Allocation::nodeName).collect(Collectors.toSet());
    }
}
