package io.nonet.cluster.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Numbers, times and lists in the lines that people read. */
public final class Words {
    private Words() {}

    /** Returns a text such as {@code 1 machine} and {@code 9 machines}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Returns a text such as {@code 2 d 23 h}, {@code 5 h 12 min}, {@code 12 min} or {@code 40 s}. Ignores the sign. */
    public static String duration(Duration duration) {
        Duration length = duration.abs();
        if (length.toDays() > 0) {
            return length.toDays() + " d " + length.toHoursPart() + " h";
        }
        if (length.toHours() > 0) {
            return length.toHours() + " h " + length.toMinutesPart() + " min";
        }
        return length.toMinutes() > 0 ? length.toMinutes() + " min" : length.toSeconds() + " s";
    }

    /** Returns a text such as {@code 1.42 s}. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toNanos() / 1e9);
    }

    /** Returns a text such as {@code Consul 1.14.3 and Nomad 1.4.3, nomad-server=1.6.1}. */
    public static String versions(Topology topology) {
        return topology.agents().stream()
                .map(agent -> agent.title() + " " + topology.versionsOf(agent))
                .collect(Collectors.joining(" and "));
    }

    public static String names(Collection<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
    }
}
