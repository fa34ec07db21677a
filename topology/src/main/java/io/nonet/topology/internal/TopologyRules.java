package io.nonet.topology.internal;

import io.nonet.topology.Driver;
import io.nonet.topology.Subnet;
import io.nonet.topology.TopologyException;
import java.util.Set;
import java.util.regex.Pattern;

/** The limits and checks that a topology and its parts share. Each check throws a {@link TopologyException} that names the broken rule. */
public final class TopologyRules {
    public static final int MOST_CLIENTS = 50;
    public static final int LONGEST_LABEL = 63;
    public static final int LONGEST_NAME = 40;

    /** Host number of the first node; lower ones are kept free for the gateway and for helper containers. */
    static final int FIRST_HOST = 11;

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,127}");

    private TopologyRules() {}

    public static void requireLabel(String rule, String name, int longest) {
        if (name.length() > longest || !LABEL.matcher(name).matches()) {
            throw new TopologyException(
                    rule,
                    "1 to " + longest + " of a-z, 0-9 and '-', beginning and ending with a letter or digit",
                    "\"" + name + "\"");
        }
    }

    public static void requireName(String rule, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new TopologyException(
                    rule, "a name of up to 128 letters, digits, '_', '.' and '-'", "\"" + name + "\"");
        }
    }

    public static void requireRange(String rule, int value, int least, int most) {
        if (value < least || value > most) {
            throw new TopologyException(rule, "a number from " + least + " to " + most, String.valueOf(value));
        }
    }

    public static void requireDrivers(Set<Driver> drivers) {
        if (drivers.isEmpty()) {
            throw new TopologyException("drivers", "at least one of docker, exec, raw_exec", "none");
        }
    }

    public static void requireRoom(Subnet subnet, int nodes) {
        int room = subnet.lastHost() - FIRST_HOST + 1;
        if (nodes > room) {
            throw new TopologyException(
                    "subnet",
                    "room for " + nodes + " nodes (the first " + (FIRST_HOST - 1) + " addresses are kept free)",
                    subnet + " with room for " + room);
        }
    }
}
