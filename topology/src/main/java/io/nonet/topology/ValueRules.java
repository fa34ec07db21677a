package io.nonet.topology;

import java.util.Set;
import java.util.regex.Pattern;

/** Checks single names and numbers of a topology. Each check throws a {@link TopologyException} that names the broken rule. */
final class ValueRules {
    static final int MOST_CLIENTS = 50;

    static final int LONGEST_LABEL = 63;

    static final int LONGEST_NAME = 40;

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,127}");

    private ValueRules() {}

    static void requireLabel(String rule, String name, int longest) {
        if (name.length() > longest || !LABEL.matcher(name).matches()) {
            throw new TopologyException(
                    rule,
                    "1 to " + longest + " of a-z, 0-9 and '-', beginning and ending with a letter or digit",
                    "\"" + name + "\"");
        }
    }

    static void requireName(String rule, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new TopologyException(
                    rule, "a name of up to 128 letters, digits, '_', '.' and '-'", "\"" + name + "\"");
        }
    }

    static void requireRange(String rule, int value, int least, int most) {
        if (value < least || value > most) {
            throw new TopologyException(rule, "a number from " + least + " to " + most, String.valueOf(value));
        }
    }

    static void requireDrivers(Set<Driver> drivers) {
        if (drivers.isEmpty()) {
            throw new TopologyException("drivers", "at least one of docker, exec, raw_exec", "none");
        }
    }
}
