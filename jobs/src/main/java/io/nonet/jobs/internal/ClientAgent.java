package io.nonet.jobs.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.topology.NodeSpec;

/** Tells what happens to a client's tasks when its Nomad agent is stopped, according to the settings that the agent reports. */
public record ClientAgent(Cluster cluster, Machines machines, NodeSpec client) {
    public boolean drainsAtStop() {
        JsonNode settings = settings();
        return leaves(settings) && settings.at("/Client/Drain").isObject();
    }

    /** Whether that drain lets system jobs run on. */
    public boolean sparesSystemJobs() {
        return settings().at("/Client/Drain/IgnoreSystemJobs").asBoolean();
    }

    /** Restarts it for Nonet's own ends. An agent that would leave is killed, so that its tasks stay and it remains eligible. */
    public void restartWithoutLeaving() {
        ServiceControl services = machines.of(client).services();
        if (leaves(settings())) {
            services.killAndKeepDown(Service.NOMAD);
            services.start(Service.NOMAD);
        } else {
            services.restart(Service.NOMAD);
        }
    }

    /** The service is stopped with SIGINT on a cluster like the user's, and elsewhere if the agent leaves on that. */
    private boolean leaves(JsonNode settings) {
        return settings.path("LeaveOnInt").asBoolean()
                || (cluster.topology().like().isEmpty()
                        && settings.path("LeaveOnTerm").asBoolean());
    }

    /** An agent that does not answer counts as one with the defaults. */
    private JsonNode settings() {
        try {
            return cluster.nomad(client).agent().configuration();
        } catch (ClientException e) {
            return MissingNode.getInstance();
        }
    }
}
