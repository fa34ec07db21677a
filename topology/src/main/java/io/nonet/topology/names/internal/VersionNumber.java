package io.nonet.topology.names.internal;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers of a version. Suffixes are ignored: {@code 1.14.3-rc1} equals {@code 1.14.3}. */
public record VersionNumber(int major, int minor, int patch) implements Comparable<VersionNumber> {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9}))?(?:[-+].*)?");
    private static final Comparator<VersionNumber> ORDER = Comparator.comparingInt(VersionNumber::major)
            .thenComparingInt(VersionNumber::minor)
            .thenComparingInt(VersionNumber::patch);

    /**
     * Reads a version such as {@code 1.14.3-rc1}; {@code 1.14} is {@code 1.14.0}.
     *
     * @throws IllegalArgumentException if it is not a version
     */
    public static VersionNumber of(String version) {
        Matcher numbers = FORM.matcher(version);
        if (!numbers.matches()) {
            throw new IllegalArgumentException("expected a version such as 1.14.3, found \"" + version + "\"");
        }
        int patch = numbers.group(3) == null ? 0 : Integer.parseInt(numbers.group(3));
        return new VersionNumber(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)), patch);
    }

    public boolean isAtLeast(String version) {
        return compareTo(of(version)) >= 0;
    }

    @Override
    public int compareTo(VersionNumber other) {
        return ORDER.compare(this, other);
    }
}
