package io.nonet.cluster;

import io.nonet.cluster.internal.ClusterClients;
import io.nonet.cluster.internal.ClusterCredentials;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Operations;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Holds the state of a {@link Cluster}, and the objects that work on it. For Nonet's own modules only. Thread-safe. */
public final class ClusterParts {
    /** On this timeline, by the names of their nodes. */
    final Set<Map.Entry<Agent, String>> seenLeaders = ConcurrentHashMap.newKeySet();

    private final Cluster cluster = new Cluster(this);
    private final Operations operations = new Operations(cluster);
    private final AgentReports reports = new AgentReports(cluster);
    private final Exposures exposures = new Exposures(cluster);
    private final DnsEndpoints dns = new DnsEndpoints(cluster);
    private final Map<String, Machine> machines = new ConcurrentHashMap<>();
    private final Provisioner provisioner;
    private final ClusterDirectory directory;
    private final ClusterCredentials credentials;
    private final ClusterClients clients;
    private final Runnable onClose;
    private volatile Topology topology;
    private volatile Timeline timeline;
    private @Nullable Vault vault;

    /** @param machines those that exist, in node order */
    ClusterParts(
            Topology topology,
            Provisioner provisioner,
            List<Machine> machines,
            ClusterDirectory directory,
            Timeline timeline,
            Runnable onClose) {
        this.topology = topology;
        this.provisioner = provisioner;
        this.directory = directory;
        this.timeline = timeline;
        this.onClose = onClose;
        this.credentials = new ClusterCredentials(cluster, directory);
        this.clients = new ClusterClients(cluster, credentials);
        machines.forEach(machine -> this.machines.put(machine.node().name(), machine));
    }

    public static ClusterParts of(Cluster cluster) {
        return cluster.parts;
    }

    Cluster cluster() {
        return cluster;
    }

    Topology topology() {
        return topology;
    }

    Timeline timeline() {
        return timeline;
    }

    public Provisioner provisioner() {
        return provisioner;
    }

    public ClusterDirectory directory() {
        return directory;
    }

    public ClusterCredentials credentials() {
        return credentials;
    }

    public ClusterClients clients() {
        return clients;
    }

    public Operations operations() {
        return operations;
    }

    public AgentReports reports() {
        return reports;
    }

    Exposures exposures() {
        return exposures;
    }

    /** When a server that a test has exposed first closed its port. */
    public Optional<Instant> exposureClosedAt() {
        return exposures.firstRefusal();
    }

    DnsEndpoints dns() {
        return dns;
    }

    public Optional<Machine> findMachine(NodeSpec node) {
        return Optional.ofNullable(machines.get(node.name()));
    }

    synchronized Vault vault() {
        if (vault == null) {
            vault = new Vault(cluster, vaultNode(), credentials.tls());
        }
        return vault;
    }

    public NodeSpec vaultNode() {
        return topology.vaultNode()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "Cluster " + topology.name() + " has no Vault.",
                        "Launch one with --vault, or with vault: true in its topology file."));
    }

    /** Throws an {@link EnvironmentUnusableException} if the cluster leaves this agent out. */
    public void require(Agent agent) {
        if (!topology.agents().contains(agent)) {
            throw new EnvironmentUnusableException(
                    "Cluster " + topology.name() + " has no " + agent.title() + ".",
                    "Launch one without --no-%1$s, without no%2$s in @NonetTest, and without %1$s: false in its topology file."
                            .formatted(agent.label(), agent.title()));
        }
    }

    /** Records that an agent will run another version from its next start on. */
    public synchronized void recordUpgrade(NodeSpec node, Agent agent, String version) {
        Topology upgraded = topology.withUpgraded(node, agent, version);
        directory.writeVersions(upgraded);
        topology = upgraded;
    }

    /** Takes other nodes. The machines of those that are gone are forgotten. */
    synchronized void recordNodes(Topology changed) {
        directory.writeVersions(changed);
        topology = changed;
        credentials.forgetTokens();
        machines.values().removeIf(machine -> !changed.nodes().contains(machine.node()));
    }

    /** Takes a node's new machine; empty if it has none for now. */
    void recordMachine(NodeSpec node, Optional<Machine> machine) {
        machine.ifPresentOrElse(made -> machines.put(node.name(), made), () -> machines.remove(node.name()));
    }

    /** Records on another timeline from now on, which hides the same secrets. For tests that use one cluster, and have a run each. */
    public void recordOn(Timeline next) {
        next.keepSecretsOf(timeline);
        clients.forgetIncompleteAnswer();
        seenLeaders.clear();
        timeline = next;
    }

    void close() {
        dns.close();
        onClose.run();
    }
}
