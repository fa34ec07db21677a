package io.nonet.procedures.internal;

import io.nonet.client.ClientException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.NodeChanges.Address;
import io.nonet.cluster.NodeChanges.Data;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeProvisioner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.evidence.AgentLogs;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.ConsulControl;
import io.nonet.cluster.internal.running.Operations;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.Quorum.Absence;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.ClientDisk;
import io.nonet.topology.internal.NodeFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements {@link NodeChanges}, within the rules of {@link Operations}. */
final class NodeChanger implements NodeChanges {
    private final RunningCluster cluster;
    private final Procedure procedure;
    private final Operations operations;

    private NodeChanger(RunningCluster cluster) {
        this.cluster = cluster;
        this.procedure = cluster.procedure();
        this.operations = cluster.operations();
    }

    public static NodeChanger on(RunningCluster cluster) {
        return new NodeChanger(cluster);
    }

    @Override
    public NodeSpec add(Role role) {
        Topology topology = cluster.topology();
        cluster.currentTopology().require(role.runsNomad() ? Agent.NOMAD : Agent.CONSUL);
        NodeSpec plain = new NodeSpec(role == Role.CONSUL_SERVER ? "consul-0" : role.label() + "-0", role);
        return add(topology.nodes(role).stream()
                .filter(node -> node.roles().size() == 1)
                .reduce((earlier, later) -> later)
                .orElse(
                        topology.hasConsul()
                                ? plain
                                : new NodeSpec(plain.name(), List.of(role.label()), plain.client())));
    }

    @Override
    public NodeSpec add(NodeSpec like) {
        Topology topology = cluster.topology();
        List<String> begun = operations.unfinished().stream()
                .filter(one -> one.arguments().contains("add"))
                .flatMap(one -> one.subjects().stream())
                .toList();
        Optional<NodeSpec> unfinished = topology.nodes().stream()
                .filter(node -> (cluster.machines().find(node).isEmpty() || begun.contains(node.name()))
                        && node.runs().equals(like.runs()))
                .findFirst();
        if (unfinished.isPresent()) {
            operations.asOne(adding(unfinished.get(), like), () -> replace(unfinished.get(), Address.SAME, Data.NONE));
            return unfinished.get();
        }
        NodeSpec node = new NodeSpec(nextName(topology, like), like.runs(), like.client());
        List<NodeSpec> nodes = new ArrayList<>(topology.nodes());
        int last = nodes.stream().map(NodeSpec::runs).toList().lastIndexOf(node.runs());
        nodes.add(last < 0 ? nodes.size() : last + 1, node);
        Topology after = topology.withNodes(nodes);
        for (Agent agent : topology.agents()) {
            if (node.runs(agent)) {
                after = after.withUpgraded(node, agent, topology.versions(like).of(agent));
            }
        }
        if (!after.vaultNode().equals(topology.vaultNode())) {
            throw new TopologyException(node.name(), "a node like the others", "one that would get Vault")
                    .saying("Vault runs on the first Nomad server without tasks, and cannot move there."
                            + " Add one like the others, by the name of one.");
        }
        Rewiring rewiring = rewiring();
        Addresses addresses = rewiring.addressesBefore.withNewAddress(node);
        provisioner().check(after, node);
        List<MachineFile> own = userFiles(like);
        Topology grown = after;
        operations.run(adding(node, like), () -> operations.requireStartable(Agent.NOMAD, List.of(node)), () -> {
            rewiring.apply(grown, addresses, node);
            create(node, addresses, rewiring, own);
        });
        return node;
    }

    private UnfinishedOperation adding(NodeSpec node, NodeSpec like) {
        // A pattern that is no node of the cluster stands for its role.
        boolean isModel = cluster.topology().nodes().contains(like) && !like.equals(node);
        return UnfinishedOperation.of(
                "node add",
                List.of(node.name()),
                List.of(isModel ? like.name() : like.role().label()));
    }

    /** One that no node has ever had: gossip remembers a name and its address for a while. */
    static String nextName(Topology topology, NodeSpec like) {
        String prefix = like.name().replaceFirst("-\\d{1,6}$", "") + "-";
        return prefix
                + Stream.concat(topology.earlierNodes().stream().flatMap(List::stream), topology.nodes().stream())
                        .map(NodeSpec::name)
                        .filter(name -> name.matches(prefix + "\\d{1,6}"))
                        .mapToInt(name -> Integer.parseInt(name.substring(prefix.length())) + 1)
                        .max()
                        .orElse(0);
    }

    @Override
    public void remove(NodeSpec node) {
        requireRemovable(List.of(node));
        Topology after = without(List.of(node));
        Rewiring rewiring = rewiring();
        operations.run(
                UnfinishedOperation.of("node remove", List.of(node.name()), List.of(node.name())),
                () -> operations.requireQuorumWithout(List.of(node), Absence.LEAVE),
                () -> {
                    depart(node, Address.NEW, Data.NONE);
                    rewiring.apply(after, rewiring.addressesBefore.without(node), node);
                });
    }

    /** Throws what {@link #remove} would for one of these, if it removed them one after the other. */
    public void requireRemovable(List<NodeSpec> nodes) {
        requireAnotherServer(nodes, "Add another first, or remove the whole cluster with nonet down.");
        cluster.topology().vaultNode().filter(nodes::contains).ifPresent(node -> {
            throw runsVault(node);
        });
    }

    private Topology without(List<NodeSpec> nodes) {
        return cluster.topology()
                .withNodes(cluster.topology().nodes().stream()
                        .filter(other -> !nodes.contains(other))
                        .toList());
    }

    /** Throws what {@link #replace} would. */
    public void requireReplaceable(NodeSpec node, Data data) {
        if (data == Data.NONE) {
            requireAnotherServer(List.of(node), "Keep its data, or use nonet node wipe to lose it on purpose.");
        } else {
            var _ = cluster.machines().of(node);
        }
        if (cluster.topology().vaultNode().equals(Optional.of(node))) {
            throw runsVault(node);
        }
    }

    @Override
    public void replace(NodeSpec node, Address address, Data data) {
        Topology topology = cluster.topology();
        requireReplaceable(node, data);
        Rewiring rewiring = rewiring();
        Addresses addresses =
                address == Address.NEW ? rewiring.addressesBefore.withNewAddress(node) : rewiring.addressesBefore;
        provisioner().check(topology, node);
        List<MachineFile> own = userFiles(node);
        List<String> arguments = new ArrayList<>(List.of(node.name()));
        if (address == Address.NEW) {
            arguments.add("--new-address");
        }
        if (data == Data.KEPT) {
            arguments.add("--keep-data");
        }
        Absence absence = data == Data.KEPT && address == Address.SAME ? Absence.RESTART : Absence.LEAVE;
        operations.run(
                UnfinishedOperation.of("node replace", List.of(node.name()), arguments),
                () -> requireReturn(List.of(node), absence),
                () -> {
                    depart(node, address, data);
                    if (address == Address.NEW) {
                        rewiring.apply(topology, addresses, node);
                    }
                    if (data == Data.NONE) {
                        create(node, addresses, rewiring, own);
                    } else {
                        startWithOldDisk(node, addresses, rewiring);
                    }
                });
    }

    /** Checks that the cluster can do without these nodes, and that they can start again. */
    private void requireReturn(List<NodeSpec> nodes, Absence absence) {
        operations.requireQuorumWithout(nodes, absence);
        operations.requireStartable(Agent.NOMAD, nodes);
    }

    private void startWithOldDisk(NodeSpec node, Addresses addresses, Rewiring rewiring) {
        procedure.step("start " + node.name() + " with its old disk at " + addresses.of(node), () -> {
            Machine machine = provisioner().move(cluster.name(), node);
            cluster.machines().add(machine);
            machine.write(rewiring.files(node, addresses));
            machine.powerOn();
        });
        awaitAgents(List.of(node));
    }

    @Override
    public void wipe(List<NodeSpec> nodes) {
        List<Machine> machines =
                nodes.stream().map(node -> cluster.machines().of(node)).toList();
        List<AgentSystem> emptied = cluster.systems().all().stream()
                .filter(system -> nodes.containsAll(system.servers()))
                .toList();
        List<String> names = nodes.stream().map(NodeSpec::name).toList();
        operations.run(
                UnfinishedOperation.of("node wipe", names, names).harmless(emptied.isEmpty()),
                () -> requireReturn(nodes, Absence.WIPE),
                () -> wipe(nodes, machines, emptied));
    }

    private void wipe(List<NodeSpec> nodes, List<Machine> machines, List<AgentSystem> emptied) {
        cluster.clients().askServersOtherThan(nodes.get(0));
        // A start without the agents ends all tasks and their mounts.
        procedure.step(
                "restart " + Words.names(nodes) + " without agents",
                () -> Parallel.forEach(machines, machine -> {
                    machine.write(agentsOf(machine.node())
                            .map(agent ->
                                    new MachineFile("/etc/service/" + agent.label() + "/down", "", NodeFiles.PUBLIC))
                            .toList());
                    machine.powerOff();
                    record(machine.node(), Optional.empty(), Observation.State.DOWN);
                    machine.powerOn();
                }));
        for (NodeSpec node : nodes) {
            if (cluster.topology().clientDisks() && node.is(Role.NOMAD_CLIENT)) {
                cluster.machines().of(node).sh("/usr/local/lib/nonet/wait-for mount " + ClientDisk.FOLDER);
            }
            cluster.shell(node)
                    .run("find "
                            + agentsOf(node)
                                    .map(agent -> "/var/lib/" + agent.label())
                                    .collect(Collectors.joining(" ")) + " -mindepth 1 ! -path " + ClientDisk.FOLDER
                            + " -delete");
        }
        procedure.repair(
                "make the servers forget the old ids of " + Words.names(nodes),
                () -> nodes.forEach(node -> new NodeRemoval(cluster, node).forget(true)));
        Parallel.forEach(
                machines,
                machine -> agentsOf(machine.node())
                        .forEach(agent -> machine.services().start(Service.of(agent))));
        for (AgentSystem system : emptied) {
            procedure.await(
                    system.agent().title() + " has a leader",
                    () -> system.selfDeclaredLeader().isPresent());
            if (cluster.credentials().hasAcls(system.agent()) && system.agent() == Agent.CONSUL) {
                procedure.retryAsRepair("create the ACL tokens of Consul", system::restoreTokens);
            } else if (cluster.credentials().hasAcls(system.agent())) {
                // No agent uses it, and without it nobody could look at the cluster.
                procedure.retry("create the operator's token in Nomad", system::restoreTokens);
            }
            // They would take up to a minute to notice that the servers do not know them.
            system.agents().stream()
                    .filter(node -> !nodes.contains(node) && cluster.restarts().canRestart(system, node))
                    .forEach(one -> cluster.restarts().restartAsRepair(system, one));
        }
        awaitAgents(nodes);
        nodes.forEach(node -> new NodeRemoval(cluster, node).rejoinNomad());
        if (cluster.topology().vault() && nodes.containsAll(cluster.topology().nomadServers())) {
            cluster.clusterVault().followNomad();
        }
    }

    private void depart(NodeSpec node, Address address, Data data) {
        NodeRemoval departure = new NodeRemoval(cluster, node);

        cluster.clients().askServersOtherThan(node);
        if (data == Data.NONE) {
            departure.drain();
        }
        if (data == Data.NONE || address == Address.NEW) {
            departure.leave();
        }
        if (data == Data.NONE) {
            AgentLogs.record(cluster, cluster.provisioner(), cluster.machines(), node);
        }
        departure.powerOff();
        if (data == Data.NONE) {
            departure.forget(address == Address.SAME);
            cluster.machines().remove(node);
            procedure.step(
                    "remove the machine of " + node.name(), () -> provisioner().remove(cluster.name(), node));
        }
    }

    private void create(NodeSpec node, Addresses addresses, Rewiring rewiring, List<MachineFile> own) {
        Topology topology = cluster.topology();
        if (topology.acl()
                && topology.hasConsul()
                && cluster.systems().consul().selfDeclaredLeader().isPresent()) {
            procedure.retry(
                    "create the ACL tokens of " + node.name(),
                    new ConsulControl(cluster, cluster.machines(), cluster.credentials())::createMissingTokens);
        }
        List<MachineFile> files = new ArrayList<>(rewiring.files(node, addresses));
        files.addAll(own);
        if (!cluster.directory().activeFaults().isEmpty()) {
            // Else a client waits for all servers at its first start, also for one that is down.
            files.add(new MachineFile("/var/lib/nonet-booted", "", NodeFiles.PUBLIC));
        }
        procedure.step(
                "start a new machine for " + node.name() + " at " + addresses.of(node),
                () -> cluster.machines().add(provisioner().create(topology, node, addresses.of(node), files)));
        record(node, Optional.empty(), Observation.State.STARTING);
        awaitAgents(List.of(node));
        new NodeRemoval(cluster, node).rejoinNomad();
    }

    private void awaitAgents(List<NodeSpec> nodes) {
        procedure.awaitNone(
                "the agents of " + Words.names(nodes) + " answer",
                () -> nodes.stream()
                        .flatMap(node -> agentsOf(node)
                                .filter(agent -> !cluster.systems().get(agent).answers(node))
                                .map(agent -> agent.title() + " on " + node.name() + " does not"))
                        .findFirst());
        for (NodeSpec node : nodes) {
            record(node, Optional.empty(), Observation.State.UP);
            agentsOf(node).forEach(agent -> record(node, Optional.of(agent.label()), Observation.State.UP));
        }
        if (nodes.stream().anyMatch(node -> node.is(Role.NOMAD_SERVER))) {
            tellClients();
        }
    }

    /** A client learns of servers with its heartbeats, and so never if all that it knows go between two of these. */
    private void tellClients() {
        String servers = cluster.topology().nomadServers().stream()
                .flatMap(server -> cluster.machines().find(server).stream())
                .map(Machine::address)
                .collect(Collectors.joining(" "));
        for (NodeSpec client : cluster.topology().nomadClients()) {
            if (!client.is(Role.NOMAD_SERVER) && cluster.systems().nomad().answers(client)) {
                procedure.repair("run nomad node config -update-servers " + servers + " on " + client.name(), () -> {
                    try {
                        cluster.nomad(client).agent().setServers(List.of(servers.split(" ", -1)));
                    } catch (ClientException e) {
                        procedure.warn(
                                client.name() + " did not take the addresses of Nomad's servers: " + e.getMessage());
                    }
                });
            }
        }
    }

    /** The user's configuration files on a node, or else on another of its kind; none if no such machine is up. */
    private List<MachineFile> userFiles(NodeSpec like) {
        return cluster.machines().all().stream()
                .filter(machine -> machine.node().runs().equals(like.runs()) && machine.isUp())
                .min(Comparator.comparing(machine -> !machine.node().equals(like)))
                .stream()
                .flatMap(machine -> machine.attempt("ls /etc/consul.d/user-* /etc/nomad.d/user-*")
                        .stdout()
                        .lines()
                        .filter(path -> path.matches("[\\w./-]+"))
                        .map(path -> new MachineFile(path, machine.sh("cat " + path), NodeFiles.SECRET)))
                .toList();
    }

    private void requireAnotherServer(List<NodeSpec> nodes, String remedy) {
        for (AgentSystem system : cluster.systems().all()) {
            if (nodes.containsAll(system.servers())) {
                String title = system.agent().title();
                throw new TopologyException(Words.names(system.servers()), "another " + title + " server", "none")
                        .saying(title + " has no other server, so all its data would be lost. " + remedy);
            }
        }
    }

    private static TopologyException runsVault(NodeSpec node) {
        return new TopologyException(node.name(), "a node without Vault", "Vault's")
                .saying("it runs Vault, which cannot move. Choose another node, or wipe this one.");
    }

    private Rewiring rewiring() {
        return new Rewiring(cluster, provisioner());
    }

    private NodeProvisioner provisioner() {
        return cluster.provisioner()
                .nodes()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "Clusters on "
                                + cluster.provisioner().place().name()
                                + " cannot get new machines, or lose any.",
                        "Use a cluster on Docker. nonet node wipe works on all."));
    }

    private void record(NodeSpec node, Optional<String> service, Observation.State state) {
        cluster.timeline().record(new Observation.NodeState(node.name(), service, state));
    }

    private static Stream<Agent> agentsOf(NodeSpec node) {
        return Stream.of(Agent.values()).filter(node::runs);
    }
}
