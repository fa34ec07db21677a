package io.nonet.cluster.internal.running;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Upgrades the Consul or Nomad agent of one node, as {@link Cluster#upgrade} describes, without checking the version.
 *
 * @param limit the time for the restarted agent to report the new version, and then for the node's checks to pass; a slow host gets longer
 */
record AgentUpgrade(
        Cluster cluster,
        ClusterDirectory directory,
        CurrentTopology currentTopology,
        Machines machines,
        KnownOutages outages,
        ClusterCredentials credentials,
        AgentReports reports,
        AgentSystems systems,
        Procedure procedure,
        NodeSpec node,
        Agent agent,
        String version,
        Duration limit) {
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);

    void run() {
        Machine machine = machines.of(node);
        AgentRestart restart = new AgentRestart(
                cluster, directory, machines, outages, credentials, reports, systems, procedure, node, agent, limit);
        if (cluster.topology().versions(node).of(agent).equals(version)
                && restart.report().map(AgentStatus::version).equals(Optional.of(AgentSystem.withoutSuffix(version)))) {
            return;
        }
        machine.install(agent, version);
        machine.write(MachineFiles.upgrade(
                agent, version, path -> machine.run(COMMAND_LIMIT, "cannot read " + path, List.of("cat", path))));
        // Before the restart: from now on the agent starts with the new version, even if this process is killed.
        restart.upgrade(() -> currentTopology.recordUpgrade(node, agent, version));
        if (cluster.topology().acl()
                && cluster.topology().connect()
                && VersionFacts.SIDECARS_GET_NO_TOKEN.holdsIn(cluster.topology())) {
            procedure.retry(
                    "let sidecars work without a token",
                    new ConsulControl(cluster, machines, credentials)::createMissingTokens);
        }
    }
}
