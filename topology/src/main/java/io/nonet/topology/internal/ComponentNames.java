package io.nonet.topology.internal;

import io.nonet.topology.Role;
import java.util.List;

/** The names of the agents that a topology can list under {@code runs}. A node gets its other components by their own rules. */
public final class ComponentNames {
    /** The name of Consul's agent in client mode, which is the only agent that is no {@link Role}. */
    public static final String CONSUL_CLIENT = "consul-client";

    /** All names that {@code runs} accepts, in the order in which a node lists them. */
    public static final List<String> ALL =
            List.of(Role.CONSUL_SERVER.label(), CONSUL_CLIENT, Role.NOMAD_SERVER.label(), Role.NOMAD_CLIENT.label());

    private ComponentNames() {}
}
