package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A job as it appears in lists.
 *
 * @param parentId the parameterized or periodic job that it is an instance of; empty for other jobs
 * @param status {@code pending}, {@code running} or {@code dead}
 * @param stop whether an operator stopped it
 */
public record JobStub(
        String id,
        String namespace,
        @MayBeAbsent String parentId,
        @MayBeAbsent String name,
        String type,
        @MayBeAbsent int priority,
        boolean stop,
        String status,
        @MayBeAbsent String statusDescription,
        @MayBeAbsent @Nullable JobSummary jobSummary,
        @MayBeAbsent @Nullable Instant submitTime,
        long createIndex,
        @MayBeAbsent long modifyIndex,
        @MayBeAbsent long jobModifyIndex) {}
