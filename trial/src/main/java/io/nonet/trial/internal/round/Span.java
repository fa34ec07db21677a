package io.nonet.trial.internal.round;

import java.time.Duration;

/**
 * When a problem was seen.
 *
 * @param first on the timeline
 * @param longest the longest time that it lasted without a break
 */
public record Span(long first, long last, Duration longest) {}
