package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Nomad client node.
 *
 * @param httpAddress {@code host:port} of the node's HTTP API
 * @param schedulingEligibility {@code eligible} or {@code ineligible}
 * @param status {@code initializing}, {@code ready}, {@code disconnected} or {@code down}
 * @param attributes the node's fingerprinted attributes
 * @param resources its total resources; null until they are known
 * @param reserved the resources that tasks cannot use; null for none
 * @param drivers the states of its task drivers, by name
 * @param drainStrategy the current drain; null if it is not draining
 * @param lastDrain the last drain; null if there was none
 */
public record Node(
        String id,
        String name,
        @MayBeAbsent String datacenter,
        @MayBeAbsent @JsonProperty("HTTPAddr") String httpAddress,
        String schedulingEligibility,
        String status,
        @MayBeAbsent String statusDescription,
        Map<String, String> attributes,
        Map<String, String> meta,
        Map<String, DriverState> drivers,
        @JsonProperty("NodeResources") @Nullable Resources resources,
        @JsonProperty("ReservedResources") @Nullable Resources reserved,
        @Nullable DrainStrategy drainStrategy,
        @Nullable LastDrain lastDrain,
        long createIndex,
        @MayBeAbsent long modifyIndex) {

    public Node {
        attributes = Map.copyOf(attributes);
        meta = Map.copyOf(meta);
        drivers = Map.copyOf(drivers);
    }

    /** The memory available to all its tasks together, in MiB. */
    public long memoryForTasks() {
        return megabytes(resources) - megabytes(reserved);
    }

    private static long megabytes(@Nullable Resources resources) {
        return resources == null ? 0 : resources.memory().megabytes();
    }

    /** The total or reserved resources of a node. */
    public record Resources(Memory memory) {}

    public record Memory(@JsonProperty("MemoryMB") long megabytes) {}

    /** A drain in progress; the deadline is null if there is none. */
    public record DrainStrategy(
            @Nullable Duration deadline,
            boolean ignoreSystemJobs,
            @Nullable Instant forceDeadline,
            @Nullable Instant startedAt) {}

    /** The last drain, with status {@code draining}, {@code complete} or {@code canceled}. */
    public record LastDrain(
            String status,
            @MayBeAbsent @Nullable Instant startedAt,
            @MayBeAbsent @Nullable Instant updatedAt) {}
}
