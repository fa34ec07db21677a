package io.nonet.topology;

import java.util.Locale;

/** One of the two programs that nodes run: Consul or Nomad. */
public enum Agent {
    /** Runs on every node, unless the cluster has no Consul. */
    CONSUL,
    /** Runs on Nomad servers and clients. */
    NOMAD;

    /** The agent as it is written in files, such as {@code nomad}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The agent as people write it, such as {@code Nomad}. */
    public String title() {
        return label().substring(0, 1).toUpperCase(Locale.ROOT) + label().substring(1);
    }

    /** The role of the nodes on which the agent is a server. */
    public Role servers() {
        return this == CONSUL ? Role.CONSUL_SERVER : Role.NOMAD_SERVER;
    }

    public boolean runsOn(Role role) {
        return this == CONSUL || role.runsNomad();
    }
}
