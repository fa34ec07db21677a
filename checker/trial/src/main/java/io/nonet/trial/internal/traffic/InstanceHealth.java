package io.nonet.trial.internal.traffic;

import io.nonet.client.ClientException;
import io.nonet.client.consul.AgentServices;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.discovery.AgentsView;
import io.nonet.topology.internal.ConsulNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Decides which instances in Consul a trial counts as healthy. It corrects two errors of the servers for which a job is not to blame. */
final class InstanceHealth {
    /** An agent that does not answer must not hold up the news of the other instances. */
    private static final Duration AGENT_TIMEOUT = Duration.ofMillis(500);

    private InstanceHealth() {}

    /**
     * Whether an instance counts as healthy. Not thread-safe.
     *
     * <ul>
     *   <li>On a busy host Consul may report a working node as failed. So a node's own check counts only if it is disturbed.
     *   <li>An agent whose node has just returned may fail to tell the servers that an instance is gone, and tries again only after 15 to
     *       30 s ({@code retryFailIntv} in {@code agent/ae/ae.go} of Consul 1.14.3). Until then they have the checks of before the loss. So there
     *       the instance must pass at its agent, too. That ends with the next hit: a silent agent would tell of a crash sooner than a real
     *       caller learns of it.
     * </ul>
     *
     * @param disturbed the nodes that the current disturbance aims at, each with the moment of its latest hit
     */
    static Predicate<ServiceInstance> of(Cluster cluster, Machines machines, Map<String, Long> disturbed) {
        Map<String, Long> awayAfterHit = new HashMap<>();
        return instance -> {
            String node = ConsulNames.nodeOf(instance.node().name());
            Long hit = disturbed.get(node);
            if (hit == null) {
                return instance.checks().stream()
                        .allMatch(
                                check -> check.isPassing() || check.serviceId().isEmpty());
            }
            if (instance.checks().stream()
                    .anyMatch(check -> !check.isPassing() && check.serviceId().isEmpty())) {
                awayAfterHit.put(node, hit);
            }
            return instance.isPassing()
                    && (!hit.equals(awayAfterHit.get(node)) || passesAtItsAgent(cluster, machines, instance));
        };
    }

    private static boolean passesAtItsAgent(Cluster cluster, Machines machines, ServiceInstance instance) {
        try {
            AgentServices own = AgentsView.agentOf(cluster, instance)
                    .withCallTimeout(
                            AGENT_TIMEOUT.plus(machines.longestRoundTrip().multipliedBy(2)))
                    .services();
            // Checks first: they are removed with their service.
            return AgentsView.checksOf(instance, own).allMatch(HealthCheck::isPassing)
                    && own.ids().contains(instance.service().id());
        } catch (ClientException | MachineException e) {
            // The next answer of the servers asks again, within a second.
            return false;
        }
    }
}
