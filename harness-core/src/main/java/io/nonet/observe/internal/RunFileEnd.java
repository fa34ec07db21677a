package io.nonet.observe.internal;

/**
 * The end of a run file.
 *
 * @param lines the number of lines, including an incomplete one
 * @param cutOff whether the last line is incomplete, because the harness was killed
 */
public record RunFileEnd(int lines, boolean cutOff) {}
