package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;

/**
 * A machine is powered off, as by a power cut: all its processes end at once, and its open connections go silent. Healing starts it again with the same address, name and
 * files. A {@link ProcessFault} on that machine, such as a paused agent, ends with the power cut.
 */
@JsonTypeName("machine")
public record MachineFault(String node) implements NodeFault {

    public MachineFault {
        requireNonNull(node, "node");
    }

    @Override
    public String kind() {
        return "machine-down";
    }

    @Override
    public String deed() {
        return "all its processes end at once";
    }

    @Override
    public Footprint footprint() {
        return Footprint.breaks(node, Service.values());
    }
}
