package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job in Nomad.
 *
 * @param type {@code service}, {@code batch}, {@code system} or {@code sysbatch}
 * @param status {@code pending}, {@code running} or {@code dead}
 * @param stop whether an operator stopped it
 * @param version counted from 0
 * @param stable whether this version was deployed successfully
 * @param jobModifyIndex the Raft index of the last change by an operator
 * @param modifyIndex the Raft index of the last change of any kind
 */
public record Job(
        String id,
        @MayBeAbsent String name,
        String type,
        @MayBeAbsent int priority,
        @MayBeAbsent List<String> datacenters,
        String status,
        @MayBeAbsent String statusDescription,
        boolean stop,
        long version,
        @MayBeAbsent boolean stable,
        @MayBeAbsent @Nullable Instant submitTime,
        long createIndex,
        @MayBeAbsent long modifyIndex,
        @MayBeAbsent long jobModifyIndex) {

    public Job {
        datacenters = List.copyOf(datacenters);
    }
}
