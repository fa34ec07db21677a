package io.nonet.jobs.internal.running;

import io.nonet.client.ClientException;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.cluster.Cluster;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.ConsulNames;
import java.time.Duration;
import java.util.List;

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
        NodeSpec node =
                cluster.topology().node(ConsulNames.nodeOf(instance.node().name()));
        String service = instance.service().id();
        try {
            List<HealthCheck> own = cluster.consul(node).services().checks().values().stream()
                    .filter(check -> check.serviceId().equals(service))
                    .toList();
            return !own.isEmpty() && own.stream().allMatch(HealthCheck::isPassing);
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            // No answer counts as not passing.
            return false;
        }
    }
}
