package io.nonet.scenarios.trial;

import java.util.Locale;

/** A load balancer, such as Traefik, that finds its routes in the tags of services. A trial can send its requests through one. */
public enum Balancer {
    /** Reads the catalog every 15 s, as Traefik does by default. */
    TRAEFIK,
    FABIO,
    /** Reads it every 0.5 s, like a Traefik that watches the catalog. */
    TRAEFIK_FAST;

    /** Returns a text such as {@code traefik}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
