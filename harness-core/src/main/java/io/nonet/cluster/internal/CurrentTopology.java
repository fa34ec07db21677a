package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;

/** The nodes of a running cluster and the versions that they run now. Each change is also saved, for other processes. Thread-safe. */
public final class CurrentTopology {
    private final ClusterDirectory directory;
    private volatile Topology topology;

    public CurrentTopology(Topology topology, ClusterDirectory directory) {
        this.topology = topology;
        this.directory = directory;
    }

    public Topology get() {
        return topology;
    }

    /** Records that an agent will run another version from its next start on. */
    public synchronized void recordUpgrade(NodeSpec node, Agent agent, String version) {
        record(topology.withUpgraded(node, agent, version));
    }

    public synchronized void record(Topology changed) {
        directory.writeVersions(changed);
        topology = changed;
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
}
