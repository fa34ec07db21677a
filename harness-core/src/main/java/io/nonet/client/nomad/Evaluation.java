package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An evaluation: one run of the scheduler for a job, and its result.
 *
 * @param triggeredBy for instance {@code job-register} or {@code node-update}
 * @param status {@code pending}, {@code complete}, {@code failed}, {@code canceled} or {@code blocked}
 * @param nextEval the evaluation that follows it; empty if there is none
 * @param blockedEval the evaluation that waits for free resources to place the rest; empty if all is placed
 * @param failedGroups why allocations of these groups could not be placed
 * @param queuedAllocations how many allocations of each group could not be placed
 */
public record Evaluation(
        String id,
        @MayBeAbsent String type,
        @MayBeAbsent String triggeredBy,
        String jobId,
        @MayBeAbsent String nodeId,
        @MayBeAbsent String deploymentId,
        String status,
        @MayBeAbsent String statusDescription,
        @MayBeAbsent String nextEval,
        @MayBeAbsent String previousEval,
        @MayBeAbsent String blockedEval,
        @MayBeAbsent @JsonProperty("FailedTGAllocs") Map<String, PlacementFailure> failedGroups,
        @MayBeAbsent Map<String, Integer> queuedAllocations,
        @MayBeAbsent @Nullable Instant createTime,
        @MayBeAbsent @Nullable Instant modifyTime,
        long createIndex,
        @MayBeAbsent long modifyIndex) {

    public Evaluation {
        failedGroups = Map.copyOf(failedGroups);
        queuedAllocations = Map.copyOf(queuedAllocations);
    }
}
