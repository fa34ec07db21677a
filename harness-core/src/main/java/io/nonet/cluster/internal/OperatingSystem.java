package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;

/** The system on which this process runs. */
public final class OperatingSystem {
    private OperatingSystem() {}

    /**
     * Refuses Windows, whose files lack the permissions that protect a cluster's keys.
     *
     * @throws EnvironmentUnusableException there; names WSL as the way out
     */
    public static void requireSupported() {
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            throw new EnvironmentUnusableException(
                    "Nonet does not run on Windows itself.",
                    "Run Java in WSL 2, with Docker installed there or with Docker Desktop's WSL integration.");
        }
    }
}
