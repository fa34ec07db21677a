package io.nonet.image.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A site from which programs are downloaded. */
public enum Publisher {
    HASHICORP("NONET_HASHICORP_URL", "https://releases.hashicorp.com", "consul", "nomad", "vault", "consul-template"),
    TOXIPROXY(
            "NONET_TOXIPROXY_URL",
            "https://github.com/Shopify/toxiproxy/releases/download",
            "toxiproxy-server",
            "toxiproxy-cli"),
    FABIO("NONET_FABIO_URL", "https://github.com/fabiolb/fabio/releases/download", "fabio"),
    CNI(
            "NONET_CNI_URL",
            "https://github.com/containernetworking/plugins/releases/download",
            "bridge",
            "loopback",
            "host-local",
            "firewall",
            "portmap"),
    TRAEFIK("NONET_TRAEFIK_URL", "https://github.com/traefik/traefik/releases/download", "traefik");

    /** The environment variable that names a mirror. */
    public final String variable;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<String> programs;

    private final String official;

    Publisher(String variable, String official, String... programs) {
        this.variable = variable;
        this.official = official;
        this.programs = List.of(programs);
    }

    static Publisher of(Program program) {
        return Stream.of(values())
                .filter(publisher -> publisher.programs.contains(program.name()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Its address or that of its mirror, without a slash at the end.
     *
     * @throws EnvironmentUnusableException if the variable has no address
     */
    public URI site(Map<String, String> environment) {
        String given = environment.getOrDefault(variable, "");
        if (given.isBlank()) {
            return URI.create(official);
        }
        try {
            URI mirror = new URI(given.strip().replaceFirst("/+$", ""));
            if (Set.of("http", "https").contains(String.valueOf(mirror.getScheme())) && mirror.getHost() != null) {
                return mirror;
            }
        } catch (URISyntaxException e) {
            // Refused below, like an address without a host.
        }
        throw new EnvironmentUnusableException(
                variable + ": expected an address such as " + official + ", found '"
                        + given.replaceFirst("^(\\s*\\w+://)?.*@", "$1") + "'.",
                "Correct it, or unset it.");
    }
}
