package io.nonet.jobs.internal.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The block {@code config} of a task.
 *
 * @param names those of all its settings
 * @param resolvedImage the image with the values of the variables that the job file tells
 * @param loadsImage whether the image comes from an archive
 * @param login its block {@code auth}
 * @param usesHostNetwork by {@code host_network}, which the driver for containerd has
 * @param volumes such as {@code /srv:/data:ro}
 * @param mountPoints the paths in the task at which these, a block {@code mount} or a {@code volume_mount} put something
 * @param namespaceModes by kind, such as {@code host} for {@code pid}
 */
public record DriverSettings(
        Origin origin,
        List<String> names,
        Optional<String> image,
        Optional<String> resolvedImage,
        boolean hasCommand,
        boolean loadsImage,
        Optional<Login> login,
        boolean forcesPull,
        boolean usesHostNetwork,
        List<String> volumes,
        List<String> mountPoints,
        Map<String, String> namespaceModes,
        Privileges privileges) {
    public DriverSettings {
        names = List.copyOf(names);
        volumes = List.copyOf(volumes);
        mountPoints = List.copyOf(mountPoints);
        namespaceModes = Collections.unmodifiableMap(new LinkedHashMap<>(namespaceModes));
    }

    /** Whether its image, or the registry, name or tag of that, is empty, as from a variable without a value. */
    public boolean hasEmptyImage() {
        return image.filter(name -> name.matches("\\s*|:.*|/.*:.*|.*[:/@]|.*/:.*"))
                .isPresent();
    }

    /** The credentials for the image's registry. */
    public record Login(String user, String password) {
        /** Whether only the running task knows a part, as one from a template. */
        public boolean hasVariables() {
            return Variables.PATTERN.matcher(user + " " + password).find();
        }

        @Override
        public String toString() {
            return "Login";
        }
    }
}
