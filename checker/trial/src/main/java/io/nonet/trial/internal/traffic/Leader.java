package io.nonet.trial.internal.traffic;

/**
 * The allocation and task of a job's replicated database that currently takes the writes.
 *
 * @param allocation its id
 * @param task that runs the server
 */
public record Leader(String allocation, String task) {}
