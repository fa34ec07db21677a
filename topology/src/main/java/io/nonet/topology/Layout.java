package io.nonet.topology;

import java.util.Locale;
import java.util.stream.Stream;

/** A predefined arrangement of servers and clients on nodes. */
public enum Layout {
    /** Three Consul servers, three Nomad servers and three Nomad clients, each on a machine of its own. */
    NINE,
    /** {@code node-0} to {@code node-2}; each is a Consul server, a Nomad server and a Nomad client. */
    THREE,
    /** {@code node-0}, which is all of these. */
    SINGLE;

    /** The layout as it is written in files and options, such as {@code three}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The layout with this label.
     *
     * @throws TopologyException if there is none
     */
    public static Layout of(String label) {
        return Stream.of(values())
                .filter(layout -> layout.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new TopologyException("layout", "nine, three or single", label));
    }
}
