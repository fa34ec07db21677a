package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a task driver on a node.
 *
 * @param detected whether the node has what the driver needs
 * @param healthDescription why it is healthy or not
 */
public record DriverState(
        @MayBeAbsent boolean detected,
        boolean healthy,
        String healthDescription,
        @MayBeAbsent @Nullable Instant updateTime) {}
