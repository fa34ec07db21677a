package io.nonet.cluster.internal;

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
}
