package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.util.Map;

/**
 * A node as it appears in lists.
 *
 * @param address of the node's HTTP API, without port
 * @param version of its Nomad agent
 * @param schedulingEligibility {@code eligible} or {@code ineligible}
 * @param status {@code initializing}, {@code ready}, {@code disconnected} or {@code down}
 * @param drivers the states of its task drivers, by name
 */
public record NodeStub(
        String id,
        String name,
        @MayBeAbsent String datacenter,
        @MayBeAbsent String address,
        @MayBeAbsent String version,
        boolean drain,
        String schedulingEligibility,
        String status,
        @MayBeAbsent String statusDescription,
        Map<String, DriverState> drivers,
        long createIndex,
        @MayBeAbsent long modifyIndex) {

    public NodeStub {
        drivers = Map.copyOf(drivers);
    }

    public boolean isReady() {
        return status.equals("ready");
    }

    public boolean isDown() {
        return status.equals("down");
    }

    public boolean isEligible() {
        return schedulingEligibility.equals("eligible");
    }

    /** Whether it has this driver, and the driver is healthy. */
    public boolean hasHealthyDriver(String driver) {
        DriverState state = drivers.get(driver);
        return state != null && state.healthy();
    }
}
