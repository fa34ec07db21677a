package io.nonet.cluster.internal.running;

import io.nonet.client.ClientException;
import io.nonet.client.consul.CatalogService;
import io.nonet.client.consul.Consistency;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Gateways;
import io.nonet.cluster.internal.Gateways.Gateway;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.NodeSpec;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The services that a test has exposed in a cluster. Each is a {@linkplain Gateways gateway}, and an external service in Consul's catalog.
 * That has a node of its own without an agent, so no fault of a machine ends it.
 */
public final class Exposures {
    /** Begins the names of their nodes in Consul. */
    private static final String NODE = "nonet-exposed-";

    /** A follower learns of a commit within 100 ms, unless it is cut off. */
    private static final Duration TO_REPLICATE = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final Provisioner provisioner;
    private final Procedure procedure;

    /** By their names in lower case, since DNS ignores case. */
    private final Map<String, Exposure> exposed = new HashMap<>();

    private record Exposure(ExposedTarget target, int port, Gateway gateway) {}

    Exposures(Cluster cluster, Provisioner provisioner, Procedure procedure) {
        this.cluster = cluster;
        this.provisioner = provisioner;
        this.procedure = procedure;
    }

    /** @param port on which jobs reach it */
    synchronized InetSocketAddress expose(String name, ExposedTarget target, int port) {
        Gateways gateways = requireSupported(name);
        target.requireListening();
        String key = name.toLowerCase(Locale.ROOT);
        Exposure known = exposed.get(key);
        if (known != null && known.gateway().isOpen().getAsBoolean()) {
            if (!known.target().equals(target) || known.port() != port) {
                throw inUse(
                        name,
                        "it leads from port " + known.port() + " to "
                                + known.target().words());
            }
            // Consul may have lost it, as by the restore of a snapshot.
            return register(name, known);
        }
        for (CatalogService other : cluster.consul().catalog().service(name)) {
            if (!isExposedNode(other.node())) {
                throw inUse(name, "Consul has a service of this name on " + other.node());
            }
        }
        return procedure.step("expose " + target.words() + " as " + name + ".service.consul:" + port, () -> {
            var exposure = new Exposure(target, port, gateways.openGateway(cluster.topology(), key, port, target));
            // Also if the registration fails, so that a second call or the reset finds the gateway.
            exposed.put(key, exposure);
            return register(name, exposure);
        });
    }

    private Gateways requireSupported(String name) {
        if (!cluster.topology().hasConsul()) {
            throw new EnvironmentUnusableException(
                    "Cannot expose " + name + ": cluster " + cluster.name()
                            + " has no Consul, in which jobs would find it.",
                    "Launch one without noConsul, --no-consul, and consul: false in its topology file.");
        }
        return gateways()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "Cannot expose " + name + ": the nodes of a cluster on "
                                + provisioner.place().name()
                                + " have no way to this host's ports and containers.",
                        "Run this test on Docker, or run " + name + " as a job in the cluster."));
    }

    private Optional<Gateways> gateways() {
        return provisioner.nodes().filter(Gateways.class::isInstance).map(Gateways.class::cast);
    }

    private IllegalArgumentException inUse(String name, String why) {
        return ExposedTarget.refused(
                name, "the name is in use in cluster " + cluster.name() + ": " + why, "Choose another name.");
    }

    private InetSocketAddress register(String name, Exposure exposure) {
        String address = exposure.gateway().address();
        Map<String, Object> service = Map.of(
                "Service", name, "Address", address, "Port", exposure.port(), "Meta", Map.of(Gateways.META, "true"));
        procedure.require("Consul registers " + name, () -> {
            cluster.consul()
                    .api()
                    .put("/v1/catalog/register")
                    .json(Map.of("Node", NODE + name, "Address", address, "Service", service))
                    .send();
            return true;
        });
        try {
            // Any server answers DNS queries from its own state.
            Waiting.await("service " + name + " on all Consul servers")
                    .pollInterval(Duration.ofMillis(25))
                    .atMost(TO_REPLICATE)
                    .until(() -> cluster.topology().consulServers().stream().noneMatch(server -> lacks(server, name)));
        } catch (ConditionTimeoutException e) {
            procedure.warn("Not every Consul server knows the service " + name + " yet.");
        }
        return new InetSocketAddress(address, exposure.port());
    }

    private boolean lacks(NodeSpec server, String name) {
        try {
            return cluster.consul(server)
                    .withCallTimeout(TO_REPLICATE)
                    .with(Consistency.STALE)
                    .catalog()
                    .service(name)
                    .isEmpty();
        } catch (ClientException | MachineException e) {
            // A server that is down answers no query either.
            return false;
        }
    }

    /** When one of the exposed servers first closed its port. */
    public synchronized Optional<Instant> firstRefusal() {
        return exposed.values().stream()
                .flatMap(exposure -> exposure.gateway().sinceFirstRefusal().get().stream())
                .max(Comparator.naturalOrder())
                .map(cluster.timeline().instant()::minus);
    }

    private static boolean isExposedNode(String node) {
        return node.startsWith(NODE);
    }

    /**
     * Removes the gateways, and leaves the catalog to the caller.
     *
     * @param nodesInConsul these show what another process has exposed
     */
    public synchronized void removeAll(List<String> nodesInConsul) {
        if (!exposed.isEmpty() || nodesInConsul.stream().anyMatch(Exposures::isExposedNode)) {
            gateways().ifPresent(gateways -> gateways.removeGateways(cluster.topology()));
            exposed.clear();
        }
    }
}
