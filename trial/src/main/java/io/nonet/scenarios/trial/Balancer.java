package io.nonet.scenarios.trial;

import java.util.Locale;
import java.util.Set;

/** A load balancer that finds its routes in the tags of services. */
public enum Balancer {
    TRAEFIK,
    FABIO;

    /** Such as {@code traefik}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether an error is one that it answers itself, for lack of a route or of an instance that answers. */
    boolean isOwnError(int status, String body) {
        return switch (this) {
            case TRAEFIK ->
                Set.of(
                                "404 404 page not found\n",
                                "502 Bad Gateway",
                                "503 no available server\n",
                                "504 Gateway Timeout")
                        .contains(status + " " + body);
            case FABIO -> body.isEmpty() && Set.of(404, 502, 504).contains(status);
        };
    }
}
