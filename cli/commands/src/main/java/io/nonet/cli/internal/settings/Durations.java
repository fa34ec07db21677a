package io.nonet.cli.internal.settings;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations as people type them. */
public final class Durations {
    private static final Pattern DURATION = Pattern.compile("(?:[0-9]{1,9}(?:ms|[smhd]))+");
    private static final Pattern PART = Pattern.compile("([0-9]+)(ms|[smhd])");
    /** A hundred years: more is a typing error, and could not be counted in nanoseconds. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private Durations() {}

    /**
     * Parses a duration such as {@code 90s}, {@code 2m}, {@code 72h}, {@code 3d} or {@code 1h30m}.
     *
     * @throws IllegalArgumentException if the text is not a duration, or longer than a hundred years
     */
    public static Duration parse(String text) {
        if (!DURATION.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "expected a duration such as 90s, 2m, 72h, 3d or 1h30m, found '" + text + "'");
        }
        Duration sum = Duration.ZERO;
        Matcher part = PART.matcher(text);
        while (part.find()) {
            long amount = Long.parseLong(part.group(1));
            sum = sum.plus(
                    switch (part.group(2)) {
                        case "ms" -> Duration.ofMillis(amount);
                        case "s" -> Duration.ofSeconds(amount);
                        case "m" -> Duration.ofMinutes(amount);
                        case "h" -> Duration.ofHours(amount);
                        default -> Duration.ofDays(amount);
                    });
        }
        if (sum.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("expected at most " + LONGEST.toDays() + "d, found '" + text + "'");
        }
        return sum;
    }
}
