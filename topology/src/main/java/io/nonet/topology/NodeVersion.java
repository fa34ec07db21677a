package io.nonet.topology;

import java.util.Arrays;

/**
 * The version of an agent on some of the nodes, as in a cluster that is being upgraded.
 *
 * @param where the {@linkplain Role#label() label} of a role, or the name of a node
 * @param version such as {@code 1.6.1}
 */
public record NodeVersion(Agent agent, String where, String version) {
    /** @throws TopologyException if it is not a semantic version */
    public NodeVersion {
        Versions.requireVersion(agent, version);
    }

    boolean appliesTo(NodeSpec node) {
        return node.runs(agent)
                && (where.equals(node.name())
                        || node.roles().stream().anyMatch(role -> role.label().equals(where)));
    }

    /** Whether it is for a role. The role may have no nodes. */
    boolean isOfRole() {
        return Arrays.stream(Role.values())
                .anyMatch(role -> agent.runsOn(role) && role.label().equals(where));
    }

    @Override
    public String toString() {
        return where + "=" + version;
    }
}
