package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import java.net.URI;

/** The HTTPS addresses of Consul's and Nomad's web interfaces on the host. Browsers need a {@link BrowserCertificate} for them. */
public record WebInterfaces(URI consul, URI nomad) {
    private static final String PATH = "/ui/";

    public WebInterfaces {
        requireNonNull(consul, "consul");
        requireNonNull(nomad, "nomad");
    }

    /**
     * The web interfaces of the agents on two machines, which are up.
     *
     * @throws IllegalArgumentException if the second one runs no Nomad agent
     */
    public static WebInterfaces of(Machine consulServer, Machine nomadServer) {
        URI nomad = nomadServer
                .nomad()
                .orElseThrow(
                        () -> new IllegalArgumentException(nomadServer.node().name() + " is a "
                                + nomadServer.node().role().label() + " and does not run Nomad"));
        return at(consulServer.consul(), nomad);
    }

    /** The web interfaces of a Consul agent and a Nomad agent, by the addresses of their HTTP APIs. */
    public static WebInterfaces at(URI consul, URI nomad) {
        return new WebInterfaces(consul.resolve(PATH), nomad.resolve(PATH));
    }
}
