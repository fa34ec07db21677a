package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Where a cluster runs, such as Docker or DigitalOcean, and the features that this provider supports.
 *
 * @param name as in {@code nonet up --on}, such as {@code docker}
 */
public record Place(String name, Set<Capability> capabilities) {
    public Place {
        requireNonNull(name, "name");
        capabilities = Set.copyOf(capabilities);
    }

    /** The features that are not supported. */
    public List<Capability> lacks() {
        return Arrays.stream(Capability.values())
                .filter(capability -> !capabilities.contains(capability))
                .toList();
    }

    /**
     * Checks that a feature is supported.
     *
     * @throws EnvironmentUnusableException if it is not; a scenario then ends as unsupported, not as failed
     */
    public void require(Capability capability) {
        if (!capabilities.contains(capability)) {
            throw new EnvironmentUnusableException(
                    "Clusters on " + name + " do not support " + capability.words() + ".", "Use a cluster on Docker.");
        }
    }
}
