package io.nonet.scenarios.trial;

import java.util.Locale;

/** A load balancer that finds its routes in the tags of services. */
public enum Balancer {
    TRAEFIK,
    FABIO;

    /** Such as {@code traefik}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
