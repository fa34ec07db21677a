package io.nonet.cluster.internal.reset;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.consul.AgentServices;
import io.nonet.client.consul.CatalogNode;
import io.nonet.client.consul.CatalogService;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.Exposures;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.VaultServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes what tests have left in Consul.
 *
 * @param kept the ids of the services and checks that the agents' own files register, by their nodes' names
 */
public record ConsulReset(Cluster cluster, Exposures exposures, Map<String, Set<String>> kept) {
    /** The kinds of Consul's configuration entries. Those that depend on others come first. */
    private static final List<String> ENTRY_KINDS = List.of(
            "ingress-gateway",
            "terminating-gateway",
            "service-intentions",
            "service-router",
            "service-splitter",
            "service-resolver",
            "service-defaults",
            "proxy-defaults",
            "mesh");
    /** Begins the removal, and returns what there was. */
    public List<String> run() {
        ConsulClient consul = cluster.consul();
        // Before the sessions: if a session ends while it holds a key, nobody can lock that key for 15 s.
        consul.kv().deleteRecursively("");
        List<String> found = new ArrayList<>();
        consul.sessions().list().forEach(session -> {
            found.add("Consul's session " + session.id() + " (" + session.name() + ")");
            consul.sessions().destroy(session.id());
        });
        List<String> nodes =
                consul.catalog().nodes().stream().map(CatalogNode::name).toList();
        exposures.removeAll(nodes);
        nodes.stream()
                .filter(node -> cluster.topology().nodes().stream()
                        .noneMatch(own -> own.name().equals(node)))
                .forEach(node -> {
                    found.add("Consul's node " + node);
                    consul.catalog().deregister(node);
                });
        List<CatalogService> services = consul.catalog().services().keySet().stream()
                .filter(name -> !OwnServices.NAMES.contains(name))
                .flatMap(name -> consul.catalog().service(name).stream())
                .filter(service -> !stays(service.node(), service.serviceId()))
                .toList();
        services.forEach(service -> {
            found.add("Consul's service " + service.serviceId() + " on " + service.node());
            deregister(service);
        });
        Parallel.map(cluster.topology().nodes(), this::removeAtAgent).forEach(found::addAll);
        if (cluster.topology().connect()) {
            ENTRY_KINDS.forEach(kind -> consul.connect().entries(kind).forEach(name -> {
                found.add("Consul's " + kind + " " + name);
                consul.connect().deleteEntry(kind, name);
            }));
        }
        return found;
    }

    private boolean stays(String node, String id) {
        return id.equals(VaultServer.SERVICE_ID)
                || kept.getOrDefault(node, Set.of()).contains(id);
    }

    /** The agent does not know a service that a test has written straight into the catalog. */
    private void deregister(CatalogService service) {
        deregister(cluster.topology().node(service.node()), service.serviceId());
        cluster.consul()
                .api()
                .put("/v1/catalog/deregister")
                .json(Map.of("Node", service.node(), "ServiceID", service.serviceId()))
                .send();
    }

    private void deregister(NodeSpec node, String serviceId) {
        // Nomad deregisters the services of its tasks, and may have been faster.
        cluster.consul(node)
                .api()
                .put("/v1/agent/service/deregister/{service}", serviceId)
                .accepting(404)
                .send();
    }

    /** Removes the services that the catalog does not have yet and the node's own checks, and ends maintenance modes. */
    private List<String> removeAtAgent(NodeSpec node) {
        AgentServices agent = cluster.consul(node).services();
        List<String> found = new ArrayList<>();
        cluster.consul(node)
                .api()
                .get("/v1/agent/services")
                .send()
                .mapOf(JsonNode.class)
                .forEach((id, service) -> {
                    if (!OwnServices.NAMES.contains(service.path("Service").asText()) && !stays(node.name(), id)) {
                        found.add("Consul's service " + id + " on " + node.name());
                        deregister(node, id);
                    }
                });
        for (HealthCheck check : agent.checks().values()) {
            if (check.serviceId().isEmpty()
                    ? !stays(node.name(), check.checkId())
                    : check.checkId().startsWith("_service_maintenance")) {
                found.add("Consul's check " + check.checkId() + " on " + node.name());
                agent.deregisterCheck(check.checkId());
            }
        }
        return found;
    }
}
