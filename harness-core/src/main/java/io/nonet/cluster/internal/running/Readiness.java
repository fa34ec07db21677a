package io.nonet.cluster.internal.running;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;

/** Tells whether a cluster is ready. */
public final class Readiness {
    private final Cluster cluster;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final AgentReports reports;
    private final AgentSystems systems;
    private final Procedure procedure;
    private final ClusterVault clusterVault;

    Readiness(
            Cluster cluster,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            AgentReports reports,
            AgentSystems systems,
            Procedure procedure,
            ClusterVault clusterVault) {
        this.cluster = cluster;
        this.machines = machines;
        this.outages = outages;
        this.credentials = credentials;
        this.reports = reports;
        this.systems = systems;
        this.procedure = procedure;
        this.clusterVault = clusterVault;
    }

    /** A new check, for the agents that the cluster has now. It remembers what it has seen, so each wait takes its own. */
    public ReadinessCheck check() {
        return new ReadinessCheck(
                cluster, machines, outages, credentials, reports, systems, procedure, clusterVault, _ -> false);
    }
}
