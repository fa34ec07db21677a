package io.nonet.cli.internal.settings;

import io.nonet.topology.Topology;
import java.util.Optional;

/** The options that all commands share which run something on a cluster. */
public final class RunKeys {
    public static final Key SEED = Key.text(
            "seed", "N", "The seed for everything random, a whole number. Default: a random one, which is printed.");

    public static final Key CLUSTER = Key.text(
            "cluster",
            "NAME",
            "REMOVES EVERYTHING in this existing cluster, after a backup, and runs on it. Default: launch new ones.");

    private RunKeys() {}

    /** The name is checked, since it becomes that of a folder. */
    public static Optional<String> running(Settings settings) {
        return settings.text(CLUSTER)
                .map(name -> Topology.builder().name(name).build().name());
    }
}
