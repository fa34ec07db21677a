package io.nonet.topology.names.internal;

/** The names of the agents that a topology can list under {@code runs}. A node gets its other components by their own rules. */
public final class ComponentNames {
    /** The name of Consul's agent in client mode, which is the only agent that is no role. */
    public static final String CONSUL_CLIENT = "consul-client";

    private ComponentNames() {}
}
