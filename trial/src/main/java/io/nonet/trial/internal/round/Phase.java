package io.nonet.trial.internal.round;

/**
 * A part of a rollout. It lasts until the next one begins.
 *
 * @param words such as {@code while the canaries ran}
 * @param begin on the timeline
 */
public record Phase(String words, long begin) {}
