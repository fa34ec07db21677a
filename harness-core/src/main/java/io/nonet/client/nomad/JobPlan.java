package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code nomad job plan}: what running a job would change.
 *
 * @param jobModifyIndex of the registered job; 0 if there is none
 * @param diff how the job differs from the registered one
 * @param annotations what would happen to the allocations
 * @param failedGroups why allocations of these groups could not be placed
 * @param warnings Nomad's warnings; may be empty
 */
public record JobPlan(
        @MayBeAbsent long jobModifyIndex,
        @MayBeAbsent @Nullable Diff diff,
        @Nullable Annotations annotations,
        @JsonProperty("FailedTGAllocs") Map<String, PlacementFailure> failedGroups,
        @MayBeAbsent String warnings) {

    public JobPlan {
        failedGroups = Map.copyOf(failedGroups);
    }

    /** Whether all allocations could be placed. */
    public boolean isPlaceable() {
        return failedGroups.isEmpty();
    }

    /** What would happen to the allocations of this group; all zero for a group that does not change. */
    public GroupUpdates updates(String group) {
        GroupUpdates none = new GroupUpdates(0, 0, 0, 0, 0, 0, 0, 0);
        return annotations == null ? none : annotations.groups().getOrDefault(group, none);
    }

    /** The kind of difference: {@code Added}, {@code Deleted}, {@code Edited} or {@code None}. */
    public record Diff(String type) {}

    /** What would happen to the allocations, by group. */
    public record Annotations(
            @JsonProperty("DesiredTGUpdates") Map<String, GroupUpdates> groups) {
        public Annotations {
            groups = Map.copyOf(groups);
        }
    }

    /** The number of allocations of a group for each kind of change. */
    public record GroupUpdates(
            long ignore,
            long place,
            long migrate,
            long stop,
            long inPlaceUpdate,
            long destructiveUpdate,
            long canary,
            long preemptions) {}
}
