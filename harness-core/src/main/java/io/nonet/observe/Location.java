package io.nonet.observe;

/**
 * A line of a job file.
 *
 * @param file its name, as in {@code Details.file}
 * @param line counted from 1
 */
public record Location(String file, int line) {}
