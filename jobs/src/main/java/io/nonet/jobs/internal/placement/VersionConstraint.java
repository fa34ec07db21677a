package io.nonet.jobs.internal.placement;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Nomad's operators {@code version} and {@code semver}, as in {@code >= 1.2, < 2} or {@code ~> 1.2}. Leaves pre-releases aside. */
final class VersionConstraint {
    private static final String NUMBERS = "v?(\\d{1,9}(?:\\.\\d{1,9}){0,9})(?:[-+~a-zA-Z][\\w.+~-]*)?";
    private static final Pattern VERSION = Pattern.compile(NUMBERS);
    private static final Pattern COMPARISON = Pattern.compile("\\s*(=|!=|>=|<=|>|<|~>|)\\s*" + NUMBERS + "\\s*");

    private VersionConstraint() {}

    /** False also if the version or the constraint is none. */
    static boolean holds(String version, String constraint) {
        Matcher found = VERSION.matcher(version);
        return found.matches()
                && Stream.of(constraint.split(",", -1))
                        .map(COMPARISON::matcher)
                        .allMatch(part -> part.matches()
                                && holds(numbers(found.group(1)), part.group(1), numbers(part.group(2))));
    }

    private static boolean holds(int[] version, String operator, int[] bound) {
        int length = Math.max(version.length, bound.length);
        int[] padded = Arrays.copyOf(version, length);
        int order = Arrays.compare(padded, Arrays.copyOf(bound, length));
        return switch (operator) {
            case "", "=" -> order == 0;
            case "!=" -> order != 0;
            case "~>" -> order >= 0 && Arrays.equals(padded, 0, bound.length - 1, bound, 0, bound.length - 1);
            default -> isInOrder(operator, order);
        };
    }

    /** The versions that a constraint names, and those next to them. */
    static Stream<String> candidates(String constraint) {
        return Stream.of(constraint.split(",", -1))
                .map(COMPARISON::matcher)
                .filter(Matcher::matches)
                .flatMap(part -> {
                    int[] bound = Arrays.copyOf(numbers(part.group(2)), 3);
                    return Stream.of(
                            bound[0] + "." + bound[1] + "." + bound[2],
                            bound[0] + "." + bound[1] + "." + (bound[2] + 1),
                            bound[0] + "." + (bound[1] + 1) + ".0",
                            bound[0] + "." + bound[1] + "." + (bound[2] - 1),
                            bound[0] + "." + (bound[1] - 1) + ".0",
                            (bound[0] - 1) + ".0.0");
                });
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    }

    static boolean isInOrder(String operator, int order) {
        return order == 0 ? operator.endsWith("=") : (order < 0) == operator.startsWith("<");
    }
}
