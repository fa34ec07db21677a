package io.nonet.chaos.link.internal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Map;
import java.util.Optional;

/**
 * A change to the data in one direction of a proxy's connections.
 *
 * @param stream "upstream" for data that the connecting node sends, "downstream" for data that it receives
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Toxic(String name, String type, String stream, Map<String, Long> attributes) {
    /** The toxic of a fault, as {@code Effect.toxic} returns it: never empty. */
    static Optional<Toxic> of(String fault, String type, String stream, Map<String, Long> attributes) {
        return Optional.of(new Toxic(fault + "-" + type + "-" + stream, type, stream, attributes));
    }
}
