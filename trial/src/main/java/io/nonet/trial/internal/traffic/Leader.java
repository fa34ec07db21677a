package io.nonet.trial.internal.traffic;

/**
 * The member of a replicated store that takes the writes.
 *
 * @param allocation its id
 * @param task that runs the server
 */
public record Leader(String allocation, String task) {}
