package io.nonet.topology.versions.internal;

import io.nonet.topology.names.internal.VersionNumber;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of versions as HashiCorp writes it, such as {@code >= 1.4, < 1.10}; an empty range contains all versions.
 *
 * @param text comparisons with {@code >=} and {@code <}, separated by commas; all must hold
 */
public record VersionRange(String text) {
    private static final Pattern COMPARISON = Pattern.compile("\\s*(>=|<)\\s*([0-9.]+)\\s*");

    /** @throws IllegalArgumentException if the text is not a range */
    public VersionRange {
        // Reads every comparison, whatever the version.
        contains(text, new VersionNumber(0, 0, 0));
    }

    public boolean contains(String version) {
        return contains(text, VersionNumber.of(version));
    }

    private static boolean contains(String text, VersionNumber number) {
        boolean contained = true;
        for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
            Matcher comparison = COMPARISON.matcher(part);
            if (!comparison.matches()) {
                throw new IllegalArgumentException("expected a range such as >= 1.4, < 1.10, found \"" + part + "\"");
            }
            contained &=
                    number.isAtLeast(comparison.group(2)) == comparison.group(1).equals(">=");
        }
        return contained;
    }
}
