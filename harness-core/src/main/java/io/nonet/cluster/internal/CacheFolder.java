package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Finds the user's cache folder, in which Nonet keeps what it can download or build again. */
public final class CacheFolder {
    private CacheFolder() {}

    /** The folder that {@code NONET_CACHE} names, else Nonet's folder by the XDG Base Directory Specification. */
    public static Path of(Map<String, String> environment) {
        String chosen = environment.getOrDefault("NONET_CACHE", "");
        if (!chosen.isEmpty()) {
            return Path.of(chosen).toAbsolutePath();
        }
        Path cache = Path.of(environment.getOrDefault("XDG_CACHE_HOME", ""));
        if (!cache.isAbsolute()) {
            String home = environment.getOrDefault("HOME", "");
            cache = Path.of(home.isEmpty() ? System.getProperty("user.home") : home, ".cache");
        }
        return cache.toAbsolutePath().resolve("nonet");
    }

    /** The error for a file of the cache that cannot be written. A build container often has no home folder for its user. */
    public static EnvironmentUnusableException unwritable(IOException cause) {
        return new EnvironmentUnusableException(
                "Cannot write to Nonet's cache: " + FileErrors.fileAndReason(cause),
                "Check the free disk space, or set NONET_CACHE to a folder that you may write to.",
                cause);
    }
}
