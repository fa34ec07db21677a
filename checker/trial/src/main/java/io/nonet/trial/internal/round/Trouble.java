package io.nonet.trial.internal.round;

/**
 * A period of unplanned trouble, in which the host or the cluster did not work as it should although no disturbance was the cause.
 *
 * @param words what was seen
 * @param from on the timeline
 * @param hasLastingEffect whether it may have changed all that follows, as a client does that Nomad gives up
 */
public record Trouble(String words, long from, long to, boolean hasLastingEffect) {}
