package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.topology.NodeSpec;
import java.util.Locale;

/**
 * A fault of one service on a node, such as a killed Consul agent. The machine and its other services keep running.
 */
@JsonTypeName("process")
public record ProcessFault(String node, Service service, Action action) implements AgentFault {
    public ProcessFault {
        requireNonNull(node, "node");
        requireNonNull(service, "service");
        requireNonNull(action, "action");
    }

    public ProcessFault(NodeSpec node, Service service, Action action) {
        this(node.name(), service, action);
    }

    /** What is done to the process; healing starts or resumes it. */
    public enum Action {
        /** SIGKILL; the service stays down until healed. */
        KILL,
        /** As {@link ServiceControl#stop}, usually SIGTERM; the service stays down until healed. */
        STOP,
        /** SIGSTOP: the process is frozen, and its connections stay open. */
        PAUSE,
        /** A stop and an immediate start; there is nothing to heal. */
        RESTART
    }

    @Override
    public String kind() {
        return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String deed() {
        return switch (action) {
            case KILL -> "SIGKILL";
            case STOP -> "graceful stop";
            case PAUSE -> "SIGSTOP";
            case RESTART -> "graceful stop and restart";
        };
    }
}
