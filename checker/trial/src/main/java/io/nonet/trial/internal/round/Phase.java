package io.nonet.trial.internal.round;

/**
 * One phase of the rollout of a new job version, to which failed requests can be attributed. It lasts until the next one begins.
 *
 * @param words such as {@code while the canaries ran}
 * @param begin on the timeline
 */
public record Phase(String words, long begin) {}
