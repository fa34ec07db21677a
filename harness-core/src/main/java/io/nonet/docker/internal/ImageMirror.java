package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/** Applies the user's settings of Testcontainers for the names of images, such as {@code hub.image.name.prefix}. */
final class ImageMirror {
    /** Testcontainers logs each time that it changes a name. */
    private static final Map<ImageName, ImageName> KNOWN = new ConcurrentHashMap<>();

    private ImageMirror() {}

    /** The name under which an image is to be pulled; the same one if no setting changes it. */
    static ImageName of(ImageName name) {
        return KNOWN.computeIfAbsent(name, ImageMirror::substituted);
    }

    private static ImageName substituted(ImageName name) {
        DockerImageName given = DockerImageName.parse(name.exact());
        String mirrored = ImageNameSubstitutor.instance().apply(given).asCanonicalNameString();
        return mirrored.equals(given.asCanonicalNameString())
                ? name
                : ImageName.parse(mirrored)
                        .orElseThrow(
                                () -> new EnvironmentUnusableException(
                                        "Your settings for Testcontainers turn " + name + " into " + mirrored
                                                + ", which is not the name of an image.",
                                        "Correct TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX or hub.image.name.prefix; a prefix ends with a slash."));
    }
}
