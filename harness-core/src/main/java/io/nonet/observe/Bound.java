package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * The upper limit for a measurement, such as the time of an election, and the formula that it follows from.
 *
 * @param limit the largest allowed value; finite
 * @param formula how the limit was computed, as text, such as {@code 2 × election timeout × raft multiplier}
 */
public record Bound(double limit, String unit, String formula) {
    public Bound {
        requireFinite(limit, "limit");
        requireNonNull(unit, "unit");
        requireNonNull(formula, "formula");
    }

    /**
     * Twice the limit. Wait this long for an event that should happen within the limit, so that its time is measured even if it is late.
     *
     * @throws IllegalStateException if the unit is not {@code s}
     */
    public Duration twice() {
        if (!unit.equals("s")) {
            throw new IllegalStateException("Expected a bound in s, found one in " + unit);
        }
        return Duration.ofMillis(Math.round(2 * limit * 1000));
    }

    static void requireFinite(double value, String name) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("%s: expected a finite number, but was [%s]".formatted(name, value));
        }
    }
}
