package io.nonet.trial.internal.jobs;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import java.time.Duration;
import java.util.Optional;

/**
 * The heartbeat, election and gossip timers of the cluster on which jobs are tested. They are read once, before anything is measured.
 *
 * @param servers of Nomad
 * @param consul of Consul's servers, if it has any
 */
public record ClusterTimers(AgentTimers servers, AgentTimers clients, Optional<AgentTimers> consul) {
    static ClusterTimers of(Cluster cluster, AgentSystems systems) {
        AgentSystem nomad = systems.nomad();
        return new ClusterTimers(
                nomad.timers(),
                nomad.timers(cluster.topology().nomadClients()),
                cluster.topology().hasConsul() ? Optional.of(systems.consul().timers()) : Optional.empty());
    }

    /** The limit for what the agents do by their timers, such as an election, or giving up a client. */
    public Duration recovery() {
        return Waits.RECOVERY
                .plus(servers.slack())
                .plus(consul.map(AgentTimers::slack).orElse(Duration.ZERO));
    }

    /** How long a client may have been silent when Consul reports it: some probes, and then the suspicion. By default 10 s. */
    public Duration consulsReport() {
        return consul.map(own -> own.probeInterval().multipliedBy(6L + own.suspicionMultiplier()))
                .orElse(Duration.ZERO);
    }
}
