package io.nonet.jobs.internal.outline;

import java.nio.file.Path;
import java.util.Map;

/**
 * The user's own jars and images, which replace the artifacts and images that a job file names. Each key is a part of the name to replace.
 *
 * @param artifacts absolute paths
 * @param images names in the user's Docker engine
 */
public record OwnBuilds(Map<String, Path> artifacts, Map<String, String> images) {
    public static final OwnBuilds NONE = new OwnBuilds(Map.of(), Map.of());

    public OwnBuilds {
        artifacts = Map.copyOf(artifacts);
        images = Map.copyOf(images);
    }
}
