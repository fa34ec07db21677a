package io.nonet.chaos.link.internal;

import io.nonet.topology.Agent;
import java.util.Optional;

/**
 * A service by its name and where it is listed.
 *
 * @param namespace Nomad's; empty for a service in Consul
 */
public record ListedService(String name, Optional<String> namespace) {
    public Agent provider() {
        return namespace.isPresent() ? Agent.NOMAD : Agent.CONSUL;
    }

    @Override
    public String toString() {
        return name + " ("
                + provider().title()
                + namespace
                        .filter(one -> !one.equals("default"))
                        .map(one -> ", namespace " + one)
                        .orElse("")
                + ")";
    }
}
