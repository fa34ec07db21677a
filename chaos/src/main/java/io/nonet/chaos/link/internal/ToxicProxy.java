package io.nonet.chaos.link.internal;

import org.jspecify.annotations.Nullable;
import java.util.Set;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
    /** A proxy as the API describes it: one listener, and the address to which it forwards connections. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ToxicProxy(String name, String listen, String upstream, boolean enabled, Set<Toxic> toxics) {
        boolean hasRouteOf(@Nullable ToxicProxy other) {
            return other != null && listen.equals(other.listen) && upstream.equals(other.upstream);
        }
    }
