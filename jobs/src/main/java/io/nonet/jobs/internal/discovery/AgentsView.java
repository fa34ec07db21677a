package io.nonet.jobs.internal.discovery;

import io.nonet.client.ClientException;
import io.nonet.client.consul.AgentServices;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.cluster.Cluster;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.internal.ConsulNames;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The health of services as the Consul agents on their own nodes see it, which is what Nomad relies on. Consul's servers may learn it later. */
public record AgentsView(Cluster cluster) {
    /**
     * How late an agent may report a check's new status to the servers. If a full sync is due while a service is being registered, the
     * agent postpones it by {@code retryFailIntv}, 15 s, and up to as much again at random. Until then it reports only new and removed
     * services ({@code agent/ae/ae.go} of Consul 1.14.3).
     */
    private static final Duration FULL_SYNC_DELAY = Duration.ofSeconds(2 * 15);

    /** Time limit for Consul's servers to learn what an agent knows about its services. */
    public static final Duration KNOWN_TO_SERVERS = Polling.SOON.plus(FULL_SYNC_DELAY);

    /** Whether an instance passes by the servers, or by its own agent if the servers report the node as alive. */
    boolean passes(ServiceInstance instance) {
        boolean isNodeAlive = instance.checks().stream()
                .filter(check -> check.serviceId().isEmpty())
                .allMatch(HealthCheck::isPassing);
        return instance.isPassing() || (isNodeAlive && passesAtAgent(instance));
    }

    private boolean passesAtAgent(ServiceInstance instance) {
        try {
            List<HealthCheck> own =
                    checksOf(instance, agentOf(cluster, instance).services()).toList();
            return !own.isEmpty() && own.stream().allMatch(HealthCheck::isPassing);
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            // No answer counts as not passing.
            return false;
        }
    }

    /** A client of the agent at which an instance is registered. */
    public static ConsulClient agentOf(Cluster cluster, ServiceInstance instance) {
        return cluster.consul(
                cluster.topology().node(ConsulNames.nodeOf(instance.node().name())));
    }

    /** The checks of an instance, with the results that its agent has. */
    public static Stream<HealthCheck> checksOf(ServiceInstance instance, AgentServices agent) {
        return agent.checks().values().stream()
                .filter(check -> check.serviceId().equals(instance.service().id()));
    }
}
