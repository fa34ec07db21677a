package io.nonet.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ClientException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.internal.Json;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * All that Consul's servers have stored at one moment. Restoring it undoes every kind of write, also those of versions that Nonet does not
 * know. It is also the only way to end the delay of a lock, which the servers keep in memory and do not list.
 */
final class ConsulSnapshot {
    private static final String PATH = "/v1/snapshot";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** An agent puts off its first sync by up to 3 s. */
    private static final Duration TO_REGISTER = Duration.ofSeconds(4);

    /** Has the cluster's secrets. */
    private final byte[] archive;

    private ConsulSnapshot(byte[] archive) {
        this.archive = archive;
    }

    /** Gives the agents a moment to put their services and checks into the catalog: they would be slow to notice that a restore has taken one away. */
    static ConsulSnapshot of(Cluster cluster) {
        try {
            Waiting.await("the agents' services in Consul's catalog")
                    .pollInterval(Duration.ofMillis(20))
                    .atMost(TO_REGISTER)
                    .until(() -> !Parallel.map(cluster.topology().nodes(), node -> isInCatalog(cluster, node))
                            .contains(false));
        } catch (ConditionTimeoutException e) {
            // The ACLs may forbid a service of the user's files for good.
        }
        return new ConsulSnapshot(cluster.consul().api().get(PATH).send().bytes());
    }

    private static boolean isInCatalog(Cluster cluster, NodeSpec node) {
        ConsulClient agent = cluster.consul(node);
        Set<String> services = agent.services().ids();
        Set<String> checks = agent.services().checks().keySet();
        if (services.isEmpty() && checks.isEmpty()) {
            return true;
        }
        JsonNode listed = agent.api()
                .get("/v1/catalog/node/{node}", node.name())
                .send()
                .mapOf(JsonNode.class)
                .getOrDefault("Services", Json.object());
        return services.stream().allMatch(listed::has)
                && statusesInCatalog(agent, node.name()).keySet().containsAll(checks);
    }

    /** By the ids of a node's checks. */
    private static Map<String, String> statusesInCatalog(ConsulClient agent, String node) {
        return agent.api().get("/v1/health/node/{node}", node).send().listOf(JsonNode.class).stream()
                .collect(Collectors.toMap(
                        check -> check.path("CheckID").asText(),
                        check -> check.path("Status").asText()));
    }

    void restore(Cluster cluster) {
        cluster.consul().api().put(PATH).bytes(archive).send();
        Waiting.await("the agents' checks in Consul's catalog")
                .pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(ClientException.class)
                .until(() -> {
                    completeNodes(cluster);
                    return !Parallel.map(cluster.topology().nodes(), node -> updateChecks(cluster.consul(node)))
                            .contains(true);
                });
    }

    /** The leader registers a node at once, and its agent adds its addresses and metadata up to 3 s later. No launch waits for that. */
    private static void completeNodes(Cluster cluster) {
        for (JsonNode listed :
                cluster.consul().api().get("/v1/catalog/nodes").send().listOf(JsonNode.class)) {
            cluster.topology().nodes().stream()
                    .filter(node -> node.name().equals(listed.path("Node").asText())
                            && listed.path("TaggedAddresses").isEmpty())
                    .map(node -> cluster.consul(node).api())
                    .forEach(agent -> {
                        JsonNode self = agent.get("/v1/agent/self").send().json();
                        agent.put("/v1/catalog/register")
                                .json(Map.of(
                                        "ID",
                                        listed.path("ID"),
                                        "Node",
                                        listed.path("Node"),
                                        "Address",
                                        listed.path("Address"),
                                        "TaggedAddresses",
                                        self.at("/DebugConfig/TaggedAddresses"),
                                        "NodeMeta",
                                        self.path("Meta")))
                                .send();
                    });
        }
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
        Map<String, String> listed = statusesInCatalog(agent, node);
        List<ObjectNode> stale = own.stream()
                .filter(check -> Stream.ofNullable(
                                listed.get(check.path("CheckID").asText()))
                        .anyMatch(status -> !status.equals(check.path("Status").asText())))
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
