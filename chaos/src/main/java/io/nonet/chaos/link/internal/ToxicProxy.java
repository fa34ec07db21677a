package io.nonet.chaos.link.internal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A proxy as the API describes it: one listener, and the address to which it forwards connections. */
@JsonIgnoreProperties(ignoreUnknown = true)
record ToxicProxy(String name, String listen, String upstream, boolean enabled, Set<Toxic> toxics) {
    boolean hasRouteOf(@Nullable ToxicProxy other) {
        return other != null && listen.equals(other.listen) && upstream.equals(other.upstream);
    }
}
