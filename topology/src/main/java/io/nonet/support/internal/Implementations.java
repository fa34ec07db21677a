package io.nonet.support.internal;

import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Finds the implementation of an interface by Java's {@link ServiceLoader}. That lets a package of the API offer a static factory, and the
 * harness call an extra, without depending on the code behind it.
 */
public final class Implementations {
    private Implementations() {}

    /**
     * Finds the implementation of an interface on the class path.
     *
     * @param artifact the one that has the implementation
     * @throws IllegalStateException if it is not on the class path
     */
    public static <T> T of(Class<T> service, String artifact) {
        return find(service)
                .orElseThrow(() -> new IllegalStateException("This needs the artifact io.nonet:" + artifact
                        + ", which is not on the class path. Add it to your dependencies."));
    }

    /** Like {@link #of}, for an interface that the caller can do without; empty if no artifact on the class path implements it. */
    public static <T> Optional<T> find(Class<T> service) {
        return ServiceLoader.load(service, service.getClassLoader()).findFirst();
    }
}
