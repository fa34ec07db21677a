package io.nonet.digitalocean.internal;

import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What the user wants to launch; {@link DigitalOcean#check} tells whether that is possible, and what it costs.
 *
 * @param expires whole seconds
 * @param topology each of its nodes becomes a droplet with the node's name
 * @param sizes the droplet size for each role, as its slug; without one servers get s-1vcpu-1gb and clients s-1vcpu-2gb
 * @param maxCost the highest price of all droplets together in US dollars an hour; empty for no limit
 */
public record LaunchPlan(
        RunId run,
        Instant expires,
        Topology topology,
        String region,
        Map<Role, String> sizes,
        Optional<BigDecimal> maxCost) {

    public LaunchPlan {
        sizes = Map.copyOf(sizes);
    }

    /** The size of a role's droplets, by default the one in the production clusters that Nonet is modelled on. */
    String size(Role role) {
        return sizes.getOrDefault(role, role == Role.NOMAD_CLIENT ? "s-1vcpu-2gb" : "s-1vcpu-1gb");
    }
}
