package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;

/**
 * The versions of Consul and Nomad that the nodes run.
 *
 * @param consul a semantic version without a leading {@code v}, such as {@code 1.14.3}
 * @param nomad likewise
 */
public record Versions(String consul, String nomad) {
    private static final String NUMBER = "(?:0|[1-9][0-9]{0,4})";
    private static final Pattern SEMANTIC_VERSION = Pattern.compile(
            NUMBER + "\\." + NUMBER + "\\." + NUMBER + "(-[0-9A-Za-z.-]{1,40})?(\\+[0-9A-Za-z.-]{1,40})?");

    public static final Versions DEFAULT = new Versions("1.14.3", "1.6.3");

    /** The version of Vault, for a cluster that has it and names no other. */
    public static final String DEFAULT_VAULT = "1.13.2";

    /** @throws TopologyException if one is not a semantic version; whether it is available is not checked */
    public Versions {
        requireVersion(Agent.CONSUL, consul);
        requireVersion(Agent.NOMAD, nomad);
    }

    /** These versions, with that of one agent replaced. */
    public Versions with(Agent agent, String version) {
        return agent == Agent.CONSUL ? new Versions(version, nomad) : new Versions(consul, version);
    }

    public String of(Agent agent) {
        return agent == Agent.CONSUL ? consul : nomad;
    }

    /** @throws TopologyException if it is not a semantic version */
    static void requireVersion(Agent agent, String version) {
        requireVersion(agent.label(), version);
    }

    static void requireVersion(String program, String version) {
        if (!SEMANTIC_VERSION.matcher(requireNonNull(version, program)).matches()) {
            throw new TopologyException("versions." + program, "a version such as 1.14.3", "\"" + version + "\"");
        }
    }
}
