package io.nonet.junit.internal;

/** What a test needs of its cluster; the annotation {@code Needs} describes each value. */
public record Need(int servers, int clients, boolean shippedJobs, boolean consul, boolean usualClients) {}
