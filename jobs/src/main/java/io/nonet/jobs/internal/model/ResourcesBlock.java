package io.nonet.jobs.internal.model;

import java.util.List;
import java.util.Optional;

/**
 * What a task or a proxy asks of its client. Settings that the file leaves out are empty, or 0.
 *
 * @param ports those that it declares in the old way, and not in its group
 */
public record ResourcesBlock(
        Origin origin,
        Optional<Integer> megahertz,
        Optional<Integer> megabytes,
        int cores,
        boolean hasDevices,
        List<PortBlock> ports) {
    public static final int DEFAULT_MEGABYTES = 300;

    public ResourcesBlock {
        ports = List.copyOf(ports);
    }
}
