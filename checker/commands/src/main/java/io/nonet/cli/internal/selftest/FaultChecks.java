package io.nonet.cli.internal.selftest;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.internal.schedule.FaultKind;
import io.nonet.chaos.internal.schedule.SeededRandom;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.scenarios.internal.RaftLog;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.names.internal.VersionNumber;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The part of {@code nonet selftest} that injects, verifies and heals each kind of fault, and watches elections. */
record FaultChecks(Checks checks, Cluster cluster, Machines machines, AgentSystems systems) {
    void faults() {
        for (FaultKind kind : FaultKind.all()) {
            checks.attempt("fault/" + kind.label(), () -> with(fault(kind), () -> {}));
        }
        checks.attempt("fault/udp-latency", () -> with(latency(Scope.Protocols.UDP), () -> {}));
        // Engines differ in the address that connections to a published port come from.
        checks.attempt(
                "fault/host-link",
                () -> with(NetworkFault.drop(Partition.halves(List.of(Link.HOST, client()))), () -> {}));
    }

    /** A fault of a client where there is one, since a server takes longer to get its vote back. */
    private Fault fault(FaultKind kind) {

        return switch (kind) {
            case PARTITION -> NetworkFault.drop(links());
            case LATENCY -> latency(Scope.Protocols.TCP);
            case KILL, STOP, PAUSE, RESTART -> new ProcessFault(client(), Service.NOMAD, Action.valueOf(kind.name()));
            case MACHINE_DOWN -> new MachineFault(client());
            case TOO_MANY_OPEN_FILES -> new OpenFilesFault(client(), Agent.NOMAD);
            case CPU_STARVATION -> new CpuStarvationFault(client(), Agent.NOMAD);
            default -> kind.draw(new SeededRandom(1), cluster.topology());
        };
    }

    private Fault latency(Scope.Protocols protocols) {
        return NetworkFault.of(
                links(),
                new Scope(protocols, Scope.Services.ALL),
                new Effect.Latency(Duration.ofMillis(200), Duration.ZERO));
    }

    private Partition links() {
        return Partition.halves(
                List.of(client(), cluster.topology().consulServers().get(0).name()));
    }

    void elections() {
        for (AgentSystem system : systems.all()) {
            Agent agent = system.agent();
            checks.attempt("election/" + agent.label(), () -> election(system));
            // The newest: in an upgrade the others may not have it yet.
            NodeSpec server = Collections.max(
                    system.servers(),
                    Comparator.comparing(node ->
                            VersionNumber.of(cluster.topology().versions(node).of(agent))));
            checks.compare(
                    agent.label() + "-pre-vote",
                    VersionFacts.preVote(agent),
                    cluster.topology().versions(server).of(agent),
                    () -> holdsPreVotes(system, server));
        }
    }

    private String election(AgentSystem system) {
        NodeSpec leader = system.leader();
        long term = system.raft(leader).term();
        List<NodeSpec> others = system.servers().stream()
                .filter(server -> !server.equals(leader))
                .toList();
        with(new ProcessFault(leader.name(), system.service(), Action.KILL), () -> {
            NodeSpec next = Checks.await(
                    "the other servers have a leader",
                    Polling.READY_AGAIN,
                    () -> system.leader(others),
                    others::contains);
            Checks.require(system.raft(next).term() > term, "The new leader has no later term than " + term);
        });
        return "the other servers replace a leader that is killed";
    }

    private boolean holdsPreVotes(AgentSystem system, NodeSpec server) {
        long term = system.raft(system.leader()).term();
        List<String> others = system.servers().stream()
                .map(NodeSpec::name)
                .filter(name -> !name.equals(server.name()))
                .toList();
        // Gossip goes on over UDP, so the others do not remove the server.
        Scope scope = new Scope(
                Scope.Protocols.TCP, Scope.Services.valueOf(system.agent().name()));
        List<Boolean> seen = new ArrayList<>();
        with(
                NetworkFault.of(Partition.split(List.of(List.of(server.name()), others)), scope, new Effect.Drop()),
                () -> seen.add(Checks.await(
                                server.name() + " has stood for election twice",
                                Polling.READY_AGAIN,
                                () -> RaftLog.of(machines, system, server).holdsPreVotes(term),
                                Optional::isPresent)
                        .orElseThrow()));
        return seen.get(0);
    }

    /** Runs an action during a fault that is proved, heals it, and waits for the cluster. Returns the proof. */
    private String with(Fault fault, Runnable meanwhile) {
        Chaos chaos = Chaos.on(cluster);
        try (Injection injection = chaos.inject(fault)) {
            String proof = injection.awaitEffect();
            meanwhile.run();
            injection.heal();
            injection.awaitHealed();
            injection.awaitHealthy(Polling.READY_AGAIN);
            return proof;
        }
    }

    private String client() {
        List<NodeSpec> clients = cluster.topology().nomadClients();
        return clients.getLast().name();
    }
}
