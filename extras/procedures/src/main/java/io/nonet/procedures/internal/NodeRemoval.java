package io.nonet.procedures.internal;

import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.client.RaftServer;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.Reachability;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Takes a node out of Consul and Nomad by HashiCorp's documented procedure. Steps that need a leader are skipped while there is none. */
record NodeRemoval(RunningCluster cluster, NodeSpec node) {
    /** Nomad has no command to leave. A server does so when it is interrupted, if it has this setting. */
    private static final String LEAVING = "/etc/nomad.d/zz-leave.json";

    /** A server tries to join once a second, and the leader adds it at once. */
    private static final Duration TO_BE_ADDED = Duration.ofSeconds(2);

    private boolean isOf(RaftServer peer, NodeSpec server) {
        // Nomad adds the region to the name.
        return isAt(peer.address(), server) || peer.node().split("\\.", -1)[0].equals(server.name());
    }

    private boolean isAt(String addressAndPort, NodeSpec server) {
        return cluster.machines()
                .find(server)
                .filter(machine -> addressAndPort.startsWith(machine.address() + ":"))
                .isPresent();
    }

    /** Moves a client's tasks to others, for up to 30 s. */
    void drain() {
        if (!node.is(Role.NOMAD_CLIENT)) {
            return;
        }
        AgentSystem nomad = cluster.systems().nomad();
        if (nomad.answers(node)
                && Reachability.hasLeader(cluster.directory(), cluster.machines(), cluster.outages(), nomad, node)) {
            nomad.selfDeclaredLeader()
                    .ifPresent(leader -> cluster.nomad(leader)
                            .nodes()
                            .current(node.name())
                            .ifPresent(client -> cluster.shell(leader)
                                    .attempt("timeout 60 nomad node drain -enable -deadline 30s -yes " + client.id())));
        }
    }

    /** Lets those agents leave that can. The others then know at once that they are gone, and accept another address for the name. */
    void leave() {
        NodeShell shell = cluster.shell(node);
        if (node.runs(Agent.NOMAD) && canLeave(cluster.systems().nomad())) {
            leaveNomad();
        }
        if (cluster.topology().hasConsul() && canLeave(cluster.systems().consul())) {
            shell.asCommand("consul leave", () -> {
                cluster.machines().of(node).sh("sv once /etc/service/consul");
                cluster.consul(node).withCallTimeout(Procedure.LIMIT).agent().leave();
            });
        }
    }

    private void leaveNomad() {
        NodeShell shell = cluster.shell(node);
        shell.run("echo '{\"leave_on_interrupt\": true}' >" + LEAVING);
        try {
            cluster.restarts().restartAnyway(cluster.systems().nomad(), node);
        } finally {
            cluster.machines().of(node).sh("rm " + LEAVING);
        }
        shell.attempt("sv once /etc/service/nomad && sv interrupt /etc/service/nomad");
        cluster.procedure()
                .await(
                        "Nomad on " + node.name() + " has left",
                        () -> !cluster.machines().of(node).services().isRunning(Service.NOMAD));
    }

    /**
     * Lets a Nomad server leave and join again, if Raft does not have it. That is so if it came back with a new id before gossip missed it:
     * gossip then reports an update, which Nomad ignores ({@code serfEventHandler} in {@code nomad/serf.go} of 1.6). The leader would add it
     * only when it next compares Raft with gossip, which it does once a minute.
     */
    void rejoinNomad() {
        if (!node.is(Role.NOMAD_SERVER)) {
            return;
        }
        AgentSystem nomad = cluster.systems().nomad();
        String address = cluster.machines().of(node).address();
        Supplier<Optional<String>> missing = () -> nomad.selfDeclaredLeader()
                .filter(leader -> member(nomad, leader)
                        .filter(one -> one.isAlive() && one.address().equals(address))
                        .isPresent())
                .filter(leader -> nomad.configuration(leader).servers().stream().noneMatch(peer -> isOf(peer, node)))
                .map(leader -> "not in Raft");
        if (cluster.procedure().lastProblem(TO_BE_ADDED, missing, () -> false).isPresent() && canLeave(nomad)) {
            Repair.perform(cluster.timeline(), "make " + node.name() + " leave Nomad and join again", () -> {
                leaveNomad();
                cluster.shell(node).run("sv up /etc/service/nomad");
            });
            cluster.procedure().await("Nomad on " + node.name() + " answers", () -> nomad.answers(node));
        }
    }

    private boolean canLeave(AgentSystem system) {
        return system.gossiping().contains(node)
                && !system.servers().equals(List.of(node))
                && cluster.restarts().canRestart(system, node)
                && Reachability.hasLeader(cluster.directory(), cluster.machines(), cluster.outages(), system, node);
    }

    /** Does nothing if the machine is off or gone. */
    void powerOff() {
        cluster.machines().find(node).filter(Machine::isUp).ifPresent(machine -> {
            cluster.procedure().step("switch " + node.name() + " off", machine::powerOff);
            cluster.timeline().record(new Observation.NodeState(node.name(), Optional.empty(), Observation.State.DOWN));
        });
        // The container of a machine whose power was cut still runs.
        cluster.machines().find(node).ifPresent(Machine::powerOff);
    }

    /**
     * Makes the servers forget a node that is off, since another with its name would have another id.
     *
     * @param returns whether one will come with its name and its address, so that Nomad's gossip need not forget it
     */
    void forget(boolean returns) {
        for (AgentSystem system : cluster.systems().all()) {
            if (node.runs(system.agent()) && system.servers().stream().anyMatch(system::answers)) {
                cluster.procedure().findLeader(system).ifPresent(leader -> {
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
        Procedure procedure = cluster.procedure();
        // Else the leader would register it again, and its healthy check would keep the name.
        procedure.awaitNone(
                "Consul knows that " + node.name() + " is gone",
                () -> member(consul, leader)
                        .filter(Member::isAlive)
                        .map(member -> leader.name() + " sees it as alive"));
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
        cluster.procedure().require("Nomad forgets " + node.name(), () -> {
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
