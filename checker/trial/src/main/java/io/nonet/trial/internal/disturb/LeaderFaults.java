package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;

/** The steps that the disturbances of Consul's and Nomad's leader share. */
final class LeaderFaults {
    private LeaderFaults() {}

    /**
     * Makes another server lead Nomad if this client does. A new leader waits five minutes for a client that it has not heard from, which
     * says nothing about a job.
     */
    static void moveNomadsLeaderFrom(RoundContext context, NodeSpec client) {
        AgentSystem nomad = context.cluster.systems().nomad();
        if (!client.is(Role.NOMAD_SERVER)) {
            return;
        }
        Notes.notCovered(
                context.cluster.timeline(),
                "These clients are servers, too, and Nonet took away only one that did not lead Nomad. If the leader's machine is"
                        + " lost, Nomad replaces its tasks "
                        + Phrases.time(context.jobs.timers.servers().failoverHeartbeatTtl())
                        + " later; nonet scenario run lost-machine shows that.");
        if (!agreedLeader(context, nomad).equals(client)) {
            return;
        }
        Fault stop = new ProcessFault(client.name(), Service.NOMAD, Action.KILL);
        try (Injection injection = context.story.step(
                "move Nomad's leadership away from " + client.name(), () -> context.faults.order(stop))) {
            awaitSuccessor(context, nomad, client);
            injection.heal();
            injection.awaitHealed();
        }
        context.faults.awaitCluster();
        context.faults.requireHealed();
    }

    static AgentSystem system(RoundContext context, Agent agent) {
        return context.cluster.systems().of(agent);
    }

    /** Call it just before the leader is hit. Returns the wait for its successor, whose election has the vendor's timers. */
    static Runnable election(RoundContext context, AgentSystem system, NodeSpec leader) {
        if (system.agent() != Agent.CONSUL || !StockElection.isNeeded(context)) {
            return () -> awaitSuccessor(context, system, leader);
        }
        StockElection election = new StockElection(context);
        return () -> {
            awaitSuccessor(context, system, leader);
            election.end(others(system, leader));
        };
    }

    private static List<NodeSpec> others(AgentSystem system, NodeSpec leader) {
        return system.servers().stream()
                .filter(server -> !server.equals(leader))
                .toList();
    }

    private static void awaitSuccessor(RoundContext context, AgentSystem system, NodeSpec leader) {
        List<NodeSpec> others = others(system, leader);
        context.waits.forCluster(
                "the other servers elect a leader",
                context.jobs.timers.recovery(),
                Waits.that(() -> !system.leader(others).equals(leader)));
    }

    static NodeSpec leader(RoundContext context, AgentSystem system) {
        return context.victims.disturbs(agreedLeader(context, system));
    }

    private static NodeSpec agreedLeader(RoundContext context, AgentSystem system) {
        Duration limit = context.jobs.timers.recovery();
        return context.story.await(
                "wait until all servers name one leader",
                limit,
                () -> Polling.await("a leader that all servers agree on", limit).until(system::leader, any -> true));
    }
}
