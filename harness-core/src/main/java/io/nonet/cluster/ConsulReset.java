package io.nonet.cluster;

import io.nonet.client.ApiException;
import io.nonet.client.consul.AgentServices;
import io.nonet.client.consul.CatalogNode;
import io.nonet.client.consul.CatalogService;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.VaultServer;
import java.util.ArrayList;
import java.util.List;

/** Removes what tests have left in Consul. */
record ConsulReset(Cluster cluster) {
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
    List<String> run() {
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
        ClusterParts.of(cluster).exposures().removeAll(nodes);
        nodes.stream()
                .filter(node -> cluster.topology().nodes().stream()
                        .noneMatch(own -> own.name().equals(node)))
                .forEach(node -> {
                    found.add("Consul's node " + node);
                    consul.catalog().deregister(node);
                });
        List<CatalogService> services = consul.catalog().services().keySet().stream()
                .filter(name -> !AgentSystem.OWN_SERVICES.contains(name))
                .flatMap(name -> consul.catalog().service(name).stream())
                .filter(service -> !service.serviceId().equals(VaultServer.SERVICE_ID))
                .toList();
        services.forEach(service -> {
            found.add("Consul's service " + service.serviceId() + " on " + service.node());
            deregister(service);
        });
        Parallel.map(cluster.topology().nodes(), this::removeChecks).forEach(found::addAll);
        if (cluster.topology().connect()) {
            ENTRY_KINDS.forEach(kind -> consul.connect().entries(kind).forEach(name -> {
                found.add("Consul's " + kind + " " + name);
                consul.connect().deleteEntry(kind, name);
            }));
        }
        return found;
    }

    private void deregister(CatalogService service) {
        AgentServices agent =
                cluster.consul(cluster.topology().node(service.node())).services();
        try {
            agent.deregister(service.serviceId());
        } catch (ApiException e) {
            // Nomad deregisters the services of its tasks, and may have been faster.
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    /** Removes a node's own checks, and ends maintenance modes. Other checks of services disappear with their services. */
    private List<String> removeChecks(NodeSpec node) {
        AgentServices agent = cluster.consul(node).services();
        List<String> found = new ArrayList<>();
        for (HealthCheck check : agent.checks().values()) {
            if (check.serviceId().isEmpty() || check.checkId().startsWith("_service_maintenance")) {
                found.add("Consul's check " + check.checkId() + " on " + node.name());
                agent.deregisterCheck(check.checkId());
            }
        }
        return found;
    }
}
