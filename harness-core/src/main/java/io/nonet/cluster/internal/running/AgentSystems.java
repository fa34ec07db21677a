package io.nonet.cluster.internal.running;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machines;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;

/** Consul and Nomad of one cluster, which may have only one of both. Thread-safe. */
public final class AgentSystems {
    private final CurrentTopology currentTopology;
    private final SeenLeaders seenLeaders = new SeenLeaders();
    private final AgentSystem consul;
    private final AgentSystem nomad;

    AgentSystems(
            Cluster cluster,
            ClusterDirectory directory,
            CurrentTopology currentTopology,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            AgentReports reports) {
        this.currentTopology = currentTopology;
        this.consul = new AgentSystem(
                cluster,
                directory,
                machines,
                outages,
                credentials,
                reports,
                Agent.CONSUL,
                new ConsulControl(cluster, machines, credentials),
                seenLeaders,
                (_, _) -> false);
        this.nomad = new AgentSystem(
                cluster,
                directory,
                machines,
                outages,
                credentials,
                reports,
                Agent.NOMAD,
                new NomadControl(cluster, directory, machines, credentials),
                seenLeaders,
                (_, _) -> false);
    }

    public AgentSystem consul() {
        return of(Agent.CONSUL);
    }

    public AgentSystem nomad() {
        return of(Agent.NOMAD);
    }

    /**
     * The system of an agent.
     *
     * @throws EnvironmentUnusableException if the cluster leaves this agent out
     */
    public AgentSystem of(Agent agent) {
        currentTopology.require(agent);
        return get(agent);
    }

    /** Like {@link #of}, but a system that the cluster leaves out is one without nodes. */
    public AgentSystem get(Agent agent) {
        return agent == Agent.CONSUL ? consul : nomad;
    }

    /** Those that the cluster has; Consul comes first. */
    public List<AgentSystem> all() {
        return currentTopology.get().agents().stream().map(this::get).toList();
    }

    /** Adds to a time limit what the user's timers take longer than Nonet's. */
    public Duration withSlack(Duration limit) {
        return all().stream()
                .map(system -> system.timers(system.agents()).slack())
                .reduce(limit, Duration::plus);
    }

    /** Whether any agent has named this server as its leader since {@link #forgetLeaders}. */
    boolean wasSeenLeading(Agent agent, NodeSpec server) {
        return seenLeaders.contains(agent, server.name());
    }

    void forgetLeaders() {
        seenLeaders.clear();
    }
}
