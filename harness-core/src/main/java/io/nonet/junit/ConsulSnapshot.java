package io.nonet.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ClientException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All that Consul's servers have stored at one moment. Restoring it undoes every kind of write, also those of versions that Nonet does not
 * know. It is also the only way to end the delay of a lock, which the servers keep in memory and do not list.
 */
final class ConsulSnapshot {
    private static final String PATH = "/v1/snapshot";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Has the cluster's secrets. */
    private final byte[] archive;

    private ConsulSnapshot(byte[] archive) {
        this.archive = archive;
    }

    /** Waits until the catalog has all services of the agents: they would not register one again that a restore has taken away. */
    static ConsulSnapshot of(Cluster cluster) {
        Waiting.await("the agents' services in Consul's catalog")
                .atMost(LIMIT)
                .until(() -> !Parallel.map(cluster.topology().nodes(), node -> isInCatalog(cluster, node))
                        .contains(false));
        return new ConsulSnapshot(cluster.consul().api().get(PATH).send().bytes());
    }

    private static boolean isInCatalog(Cluster cluster, NodeSpec node) {
        ConsulClient agent = cluster.consul(node);
        Set<String> own = agent.services().ids();
        if (own.isEmpty()) {
            return true;
        }
        return agent.api().get("/v1/catalog/node/{node}", node.name()).send().mapOf(JsonNode.class).entrySet().stream()
                .anyMatch(
                        part -> part.getKey().equals("Services") && own.stream().allMatch(part.getValue()::has));
    }

    void restore(Cluster cluster) {
        cluster.consul().api().put(PATH).bytes(archive).send();
        Waiting.await("the agents' checks in Consul's catalog")
                .pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(ClientException.class)
                .until(() -> !Parallel.map(cluster.topology().nodes(), node -> updateChecks(cluster.consul(node)))
                        .contains(true));
    }

    /** An agent tells the catalog only of a change, and compares all its checks only every 1 to 2 min. Returns whether any differed. */
    private static boolean updateChecks(ConsulClient agent) {
        List<ObjectNode> own = List.copyOf(agent.api()
                .get("/v1/agent/checks")
                .send()
                .mapOf(ObjectNode.class)
                .values());
        if (own.isEmpty()) {
            return false;
        }
        String node = own.getFirst().path("Node").asText();
        List<JsonNode> listed =
                agent.api().get("/v1/health/node/{node}", node).send().listOf(JsonNode.class);
        List<ObjectNode> stale = own.stream()
                .filter(check -> listed.stream()
                        .noneMatch(other -> other.path("CheckID").equals(check.path("CheckID"))
                                && other.path("Status").equals(check.path("Status"))))
                .map(check -> check.retain(
                        "Node",
                        "CheckID",
                        "Name",
                        "Status",
                        "Notes",
                        "Output",
                        "ServiceID",
                        "Type",
                        "Interval",
                        "Timeout"))
                .toList();
        if (!stale.isEmpty()) {
            agent.api()
                    .put("/v1/catalog/register")
                    .json(Map.of("Node", node, "SkipNodeUpdate", true, "Checks", stale))
                    .send();
        }
        return !stale.isEmpty();
    }
}
