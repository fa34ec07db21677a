package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;

/** Maps the nodes of a topology to their names in Consul. The names are equal, unless a change of the agents' files has set {@code node_name}. */
public final class ConsulNames {
    private static final String RENAMED = "--renamed";

    private ConsulNames() {}

    public static String renamed(NodeSpec node) {
        return node.name() + RENAMED;
    }

    /** The topology's name for a node of Consul's. */
    public static String nodeOf(String inConsul) {
        return inConsul.endsWith(RENAMED) ? inConsul.substring(0, inConsul.length() - RENAMED.length()) : inConsul;
    }
}
