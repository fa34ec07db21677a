package io.nonet.cluster;

import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.client.RaftServer;
import io.nonet.client.nomad.NodeStub;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.util.List;
import java.util.Optional;

/** Takes a node out of Consul and Nomad, as the vendors describe it. What needs a leader is left out while there is none. */
record Departure(Cluster cluster, NodeSpec node) {
    /** Nomad has no command to leave. A server does so when it is interrupted, if it has this setting. */
    private static final String LEAVING = "/etc/nomad.d/zz-leave.json";

    /** @throws EnvironmentUnusableException if a system has a leader now, and would have none without this server */
    void requireQuorumWithout() {
        for (AgentSystem system : cluster.systems()) {
            if (system.servers().contains(node) && system.servers().size() > 1) {
                system.selfDeclaredLeader().ifPresent(leader -> {
                    List<String> voters = system.configuration(leader).servers().stream()
                            .filter(peer -> peer.voter() && !isOf(peer, node))
                            .map(RaftServer::address)
                            .toList();
                    long working = system.servers().stream()
                            .filter(server -> system.answers(server)
                                    && voters.stream().anyMatch(address -> isAt(address, server)))
                            .count();
                    if (working <= voters.size() / 2) {
                        throw new EnvironmentUnusableException(
                                "Without %s, %s would lose its quorum: %d of its other %d voters work."
                                        .formatted(node.name(), system.agent().title(), working, voters.size()),
                                "Heal, replace or remove the servers that are down first, or wait until the new ones have votes.");
                    }
                });
            }
        }
    }

    private boolean isOf(RaftServer peer, NodeSpec server) {
        // Nomad adds the region to the name.
        return isAt(peer.address(), server) || peer.node().split("\\.", -1)[0].equals(server.name());
    }

    private boolean isAt(String addressAndPort, NodeSpec server) {
        return cluster.findMachine(server)
                .filter(machine -> addressAndPort.startsWith(machine.address() + ":"))
                .isPresent();
    }

    /** Moves a client's tasks to others, for up to 30 s. */
    void drain() {
        AgentSystem nomad = cluster.nomadSystem();
        if (node.is(Role.NOMAD_CLIENT) && nomad.answers(node)) {
            nomad.selfDeclaredLeader().ifPresent(leader -> cluster.nomad(leader)
                    .nodes()
                    .current(node.name())
                    .ifPresent(client -> cluster.shell(leader)
                            .attempt("timeout 60 nomad node drain -enable -deadline 30s -yes " + client.id())));
        }
    }

    /** Lets those agents leave that can. The others then know at once that they are gone, and accept another address for the name. */
    void leave() {
        NodeShell shell = cluster.shell(node);
        AgentSystem nomad = cluster.nomadSystem();
        if (canLeave(nomad)) {
            shell.run("echo '{\"leave_on_interrupt\": true}' >" + LEAVING);
            try {
                nomad.restart(node);
            } finally {
                shell.unrecorded("rm " + LEAVING);
            }
            shell.attempt("sv once /etc/service/nomad && sv interrupt /etc/service/nomad");
            new Procedure(cluster).await("Nomad on " + node.name() + " has left", () -> !cluster.machine(node)
                    .services()
                    .isRunning(Service.NOMAD));
        }
        if (cluster.topology().hasConsul() && canLeave(cluster.consulSystem())) {
            shell.asCommand("consul leave", () -> {
                shell.unrecorded("sv once /etc/service/consul");
                cluster.consul(node).withCallTimeout(Procedure.LIMIT).agent().leave();
            });
        }
    }

    private boolean canLeave(AgentSystem system) {
        return system.gossiping().contains(node)
                && !system.servers().equals(List.of(node))
                && system.answers(node)
                && system.selfDeclaredLeader().isPresent();
    }

    /** Does nothing if the machine is off or gone. */
    void powerOff() {
        cluster.findMachine(node).filter(Machine::isUp).ifPresent(machine -> {
            new Procedure(cluster).step("switch " + node.name() + " off", machine::powerOff);
            cluster.timeline().record(new Observation.NodeState(node.name(), Optional.empty(), Observation.State.DOWN));
        });
    }

    /**
     * Makes the servers forget a node that is off, since another with its name would have another id.
     *
     * @param returns whether one will come with its name and its address, so that Nomad's gossip need not forget it
     */
    void forget(boolean returns) {
        for (AgentSystem system : cluster.systems()) {
            if (node.runs(system.agent()) && system.servers().stream().anyMatch(system::answers)) {
                new Procedure(cluster).findLeader(system).ifPresent(leader -> {
                    if (system.agent() == Agent.CONSUL) {
                        forgetInConsul(system, leader);
                    } else {
                        forgetInNomad(system, leader, returns);
                    }
                });
            }
        }
    }

    private void forgetInConsul(AgentSystem consul, NodeSpec leader) {
        Procedure procedure = new Procedure(cluster);
        // Else the leader would register it again, and its healthy check would keep the name.
        procedure.await(
                "Consul knows that " + node.name() + " is gone",
                () -> member(consul, leader).filter(Member::isAlive).isEmpty());
        // Not -prune: an agent does that seconds later, also to a node that has come back, and then never sees that
        // one.
        if (member(consul, leader)
                .filter(one -> one.status() != MemberStatus.LEFT)
                .isPresent()) {
            cluster.shell(leader).attempt("consul force-leave " + node.name());
        }
        removePeer(consul, leader, "consul operator raft remove-peer -id=");
        procedure.require("Consul's catalog forgets " + node.name(), () -> {
            cluster.consul(leader).catalog().deregister(node.name());
            return true;
        });
    }

    private void forgetInNomad(AgentSystem nomad, NodeSpec leader, boolean returns) {
        if (!returns
                && member(nomad, leader)
                        .filter(one -> one.status() != MemberStatus.LEFT)
                        .isPresent()) {
            cluster.shell(leader)
                    .attempt("nomad server force-leave " + node.name() + "."
                            + cluster.topology().region());
        }
        removePeer(nomad, leader, "nomad operator raft remove-peer -peer-id=");
        new Procedure(cluster).require("Nomad forgets " + node.name(), () -> {
            for (NodeStub client : cluster.nomad(leader).nodes().list()) {
                if (client.name().equals(node.name())) {
                    cluster.shell(leader)
                            .asCommand(
                                    "nomad operator api -X POST /v1/node/" + client.id() + "/purge",
                                    () -> cluster.nomad(leader).nodes().purge(client.id()));
                }
            }
            return true;
        });
    }

    private Optional<Member> member(AgentSystem system, NodeSpec asked) {
        return system.members(asked).stream()
                .filter(member -> member.name().equals(node.name()))
                .findFirst();
    }

    /** It may fail, since autopilot does the same. */
    private void removePeer(AgentSystem system, NodeSpec leader, String command) {
        system.configuration(leader).servers().stream()
                .filter(peer -> isOf(peer, node))
                .forEach(peer -> cluster.shell(leader).attempt(command + peer.id()));
    }
}
