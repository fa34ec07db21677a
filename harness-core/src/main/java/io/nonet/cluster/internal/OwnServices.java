package io.nonet.cluster.internal;

import java.util.Set;

/** The services that the agents register for themselves in Consul. */
public final class OwnServices {
    /** The services in Consul under which the agents of both systems register themselves. */
    public static final Set<String> NAMES = Set.of("consul", "nomad", "nomad-client");

    private OwnServices() {}
}
