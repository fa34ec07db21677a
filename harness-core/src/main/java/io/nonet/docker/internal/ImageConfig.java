package io.nonet.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the Dockerfile of an image declares.
 *
 * @param ports those of {@code EXPOSE}, in ascending order
 * @param volumes the paths of {@code VOLUME}
 */
public record ImageConfig(List<Integer> ports, List<String> volumes) {
    public ImageConfig {
        ports = ports.stream().distinct().sorted().toList();
        volumes = List.copyOf(volumes);
    }

    /** Reads the field {@code Config} of an inspected image. */
    static ImageConfig of(JsonNode config) {
        return new ImageConfig(
                keys(config.path("ExposedPorts"))
                        .filter(port -> port.matches("\\d{1,5}(/\\w+)?"))
                        .map(port -> Integer.parseInt(port.replaceFirst("/.*", "")))
                        .toList(),
                keys(config.path("Volumes")).toList());
    }

    private static Stream<String> keys(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey);
    }
}
