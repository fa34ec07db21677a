package io.nonet.trial.internal.round;

import java.time.Duration;

/**
 * The first and the last time at which a problem was seen, and its longest stretch.
 *
 * @param first on the timeline
 * @param longest the longest time that it lasted without a break
 */
public record Span(long first, long last, Duration longest) {}
