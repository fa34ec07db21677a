package io.nonet.trial.internal.disturb;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.util.List;

/**
 * Lets one leader election of Consul run with HashiCorp's default timers, in a cluster that has Nonet's shorter ones. The servers reload
 * them from a file that is removed at once, so a server that restarts has the cluster's own.
 */
final class StockElection {
    /** Its name comes after those of Nonet's own files. */
    private static final String FILE = "/etc/consul.d/zz-stock-election.json";

    /** With the default, a follower waits at least 5 s for its leader. */
    private static final Duration SHORTEST = Duration.ofSeconds(4);

    private final RoundContext context;
    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private final AgentSystem consul;
    private final long begin;

    /** Call it just before the leader is hit. */
    StockElection(RoundContext context) {
        this.context = context;
        this.cluster = context.cluster;
        this.machines = context.cluster.machines();
        this.systems = context.cluster.systems();
        this.consul = systems.consul();
        context.faults.afterwards(() -> restore(consul.servers()));
        context.story.step(
                "give Consul's servers their default timers", () -> Parallel.forEach(consul.servers(), this::slowDown));
        this.begin = cluster.timeline().nanos();
    }

    /** A job that only registers services cannot tell how long an election takes: its own agent runs its checks. */
    static boolean isNeeded(RoundContext context) {
        return context.jobs.groups().stream().anyMatch(Group::callsConsul)
                && KnownDifference.CONSUL_MULTIPLIER.holdsOn(context.cluster.timeline());
    }

    private void slowDown(NodeSpec server) {
        machines.of(server).write(List.of(new MachineFile(FILE, "{\"performance\": {\"raft_multiplier\": 5}}", 0644)));
        try {
            cluster.consul(server).agent().reload();
        } finally {
            machines.of(server).run(Polling.SOON, "cannot remove " + FILE, List.of("rm", FILE));
        }
    }

    /** Call it once these servers have a new leader. The old one would else return with shorter timers than theirs, and depose that. */
    void end(List<NodeSpec> others) {
        if (cluster.timeline().since(begin).compareTo(SHORTEST) < 0) {
            context.jobs.all.forEach(job -> context.notes.notShown(
                    job, "this Consul does not reload its timers. Give the cluster raft-multiplier: 5"));
        }
        restore(others);
    }

    private void restore(List<NodeSpec> servers) {
        Parallel.forEach(
                servers.stream().filter(consul::answers).toList(),
                server -> cluster.consul(server).agent().reload());
    }
}
