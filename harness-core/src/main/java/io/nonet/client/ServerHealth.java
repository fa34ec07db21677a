package io.nonet.client;

import io.nonet.client.internal.MayBeAbsent;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The health of one server, as autopilot on the leader sees it.
 *
 * @param address {@code host:port} of the server's RPC
 * @param serfStatus its gossip status: {@code alive}, {@code failed}, {@code left}
 * @param lastContact how long ago the leader heard from it; zero for the leader itself
 * @param voter false for a server that has returned and has not got its vote back yet
 * @param stableSince when its health last changed
 */
public record ServerHealth(
        @MayBeAbsent String id,
        String name,
        String address,
        @MayBeAbsent String serfStatus,
        @MayBeAbsent String version,
        @MayBeAbsent boolean leader,
        @MayBeAbsent @Nullable Duration lastContact,
        @MayBeAbsent long lastTerm,
        @MayBeAbsent long lastIndex,
        boolean healthy,
        boolean voter,
        @MayBeAbsent @Nullable Instant stableSince) {}
