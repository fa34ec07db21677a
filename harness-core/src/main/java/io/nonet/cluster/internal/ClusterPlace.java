package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * A provider of clusters other than the local Docker engine, such as a cloud. {@link ServiceLoader} finds it, so it has a public
 * constructor without parameters.
 */
public interface ClusterPlace {
    /**
     * The provisioner of an existing cluster; empty if this provider has no such cluster.
     *
     * @param workingDirectory the folder that contains {@code .nonet/}
     * @throws EnvironmentUnusableException if the cluster exists but cannot be used any more
     */
    Optional<Provisioner> holding(String cluster, Path workingDirectory, Map<String, String> environment, Clock clock);

    /**
     * A provisioner that launches any number of clusters for tests; empty if this is not that provider.
     *
     * @param provider the value of the system property {@code nonet.on}
     * @throws EnvironmentUnusableException if a setting is missing or invalid
     */
    default Optional<Provisioner> forTests(
            String provider,
            Path workingDirectory,
            Properties properties,
            Map<String, String> environment,
            Clock clock) {
        return Optional.empty();
    }

    /**
     * Removes the clusters that cost money and should have ended: this folder's, and this user's. Without credentials it only names them.
     * Connects to nothing if there are none, and a failure is only a message.
     *
     * @param say gets each message
     */
    default void catchUp(Path workingDirectory, Map<String, String> environment, Clock clock, Consumer<String> say) {}

    /** Asks all providers for the provisioner of an existing cluster. */
    static Optional<Provisioner> find(
            String cluster, Path workingDirectory, Map<String, String> environment, Clock clock) {
        return ServiceLoader.load(ClusterPlace.class).stream()
                .flatMap(place -> place.get().holding(cluster, workingDirectory, environment, clock).stream())
                .findFirst();
    }
}
