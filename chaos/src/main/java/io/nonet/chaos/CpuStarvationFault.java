package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;

/**
 * An agent gets only 4 % of a processor's time, as on an overloaded host: SIGSTOP and SIGCONT let it run for 10 ms in every 250 ms. It
 * still works, but slowly. Control groups could do this too, but those of a server's container are read-only.
 */
@JsonTypeName("cpu-starvation")
public record CpuStarvationFault(String node, Agent agent) implements AgentFault {

    public CpuStarvationFault {
        requireNonNull(node, "node");
        requireNonNull(agent, "agent");
    }

    @Override
    public Service service() {
        return Service.of(agent);
    }

    @Override
    public String kind() {
        return "cpu-starvation";
    }

    @Override
    public String deed() {
        return "it runs for 10 ms in every 250 ms";
    }
}
