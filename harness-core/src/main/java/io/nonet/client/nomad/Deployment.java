package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import java.util.List;
import java.util.Map;

/**
 * A deployment of a version of a job.
 *
 * @param status {@code running}, {@code successful}, {@code failed}, {@code cancelled}, {@code paused} and others
 * @param groups the progress by group; from Nomad 1.11.0 on without the groups of a system job that no node can run
 */
public record Deployment(
        String id,
        String jobId,
        long jobVersion,
        String status,
        String statusDescription,
        @JsonProperty("TaskGroups") Map<String, Group> groups,
        long createIndex,
        @MayBeAbsent long modifyIndex) {

    public Deployment {
        groups = Map.copyOf(groups);
    }

    /** The progress of the deployment in one task group. */
    public record Group(
            boolean promoted,
            int desiredCanaries,
            List<String> placedCanaries,
            @MayBeAbsent int desiredTotal,
            @MayBeAbsent @JsonProperty("PlacedAllocs") int placed,
            @JsonProperty("HealthyAllocs") int healthy,
            @JsonProperty("UnhealthyAllocs") int unhealthy) {
        public Group {
            placedCanaries = List.copyOf(placedCanaries);
        }
    }
}
