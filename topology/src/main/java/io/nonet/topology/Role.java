package io.nonet.topology;

import java.util.Locale;

/** What a node is for. A node has one role or several; in a cluster with Consul it runs a Consul agent with any. */
public enum Role {
    /** Runs a Consul agent in server mode. */
    CONSUL_SERVER,
    /** Runs a Nomad agent in server mode. */
    NOMAD_SERVER,
    /** Runs tasks: a Nomad agent in client mode. */
    NOMAD_CLIENT;

    /** The role as it is written in files, labels and tags, such as {@code nomad-server}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean runsNomad() {
        return this != CONSUL_SERVER;
    }
}
