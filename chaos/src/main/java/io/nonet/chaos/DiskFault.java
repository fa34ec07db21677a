package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;
import io.nonet.topology.NodeSpec;
import java.util.Locale;

/**
 * Disk writes of one server's database fail or hang.
 *
 * <p>Only this agent is affected, because its system calls are traced. Other processes can write, and the agent itself can still
 * write logs and snapshots, for which it uses plain {@code write}.
 */
@JsonTypeName("disk")
public record DiskFault(String node, Service service, Failure failure) implements AgentFault {

    public DiskFault {
        requireNonNull(node, "node");
        requireNonNull(service, "service");
        requireNonNull(failure, "failure");
    }

    public DiskFault(NodeSpec node, Service service, Failure failure) {
        this(node.name(), service, failure);
    }

    /** How writes fail. */
    public enum Failure {
        /** The disk is full: writes fail with ENOSPC. */
        FULL,
        /** Writes and syncs hang until the fault is healed, each for 1000 s at most. */
        STALL
    }

    @Override
    public String kind() {
        return "disk-" + failure.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String deed() {
        return switch (failure) {
            case FULL -> "writes fail with ENOSPC";
            case STALL -> "writes and syncs hang";
        };
    }
}
