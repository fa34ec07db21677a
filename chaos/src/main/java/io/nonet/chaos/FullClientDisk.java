package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;

/** The disk with a client's allocations is full: their folders and their logs. Needs {@linkplain io.nonet.topology.Topology#clientDisks a disk of its own}. */
@JsonTypeName("client-disk")
public record FullClientDisk(String node) implements AgentFault {

    public FullClientDisk {
        requireNonNull(node, "node");
    }

    @Override
    public Service service() {
        return Service.NOMAD;
    }

    @Override
    public String kind() {
        return "disk-full";
    }

    @Override
    public String deed() {
        return "writes of allocations fail with ENOSPC";
    }
}
