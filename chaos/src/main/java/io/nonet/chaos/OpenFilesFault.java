package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;

/**
 * An agent has no file descriptors left: it accepts no new connections and opens no files. Open connections and files stay open.
 * Healing restores its limit.
 */
@JsonTypeName("open-files")
public record OpenFilesFault(String node, Agent agent) implements AgentFault {

    public OpenFilesFault {
        requireNonNull(node, "node");
        requireNonNull(agent, "agent");
    }

    @Override
    public Service service() {
        return Service.of(agent);
    }

    @Override
    public String kind() {
        return "too-many-open-files";
    }

    @Override
    public String deed() {
        return "its limit of open files is 0";
    }
}
