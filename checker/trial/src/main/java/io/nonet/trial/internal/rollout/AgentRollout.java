package io.nonet.trial.internal.rollout;

import io.nonet.client.ClientException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentRestart;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.ConsulControl;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.ClientDisk;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Writes new configuration files to the agents of a running cluster, as an operator rolls out a change. It is
 * for Nonet's own use, and may change in any release.
 *
 * <p>From {@link #begin} on, the cluster's clients send the operator's tokens if there are ACLs before or after the change, and {@link Readiness} asks only for
 * what any working cluster has.
 */
public final class AgentRollout {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final RunningCluster cluster;
    private final Procedure procedure;
    private final Addresses addresses;

    public AgentRollout(RunningCluster cluster) {
        this.cluster = cluster;
        this.procedure = cluster.procedure();
        Map<String, String> byNode = new HashMap<>();
        cluster.machines().all().forEach(machine -> byNode.put(machine.node().name(), machine.address()));
        // No file of an agent has the subnet, so any around the addresses will do.
        this.addresses = new Addresses(
                Subnet.parse(cluster.machines().all().get(0).address().replaceFirst("\\d+\\.\\d+$", "0.0/16")), byNode);
    }

    /**
     * Starts the agents again with today's files in place of those of the launch. They keep what they have stored, unless the servers move to
     * other ports.
     *
     * @throws NotReadyException if the cluster does not work with these files
     */
    public void begin(VerbatimFiles today) {
        Map<NodeSpec, Map<String, NodeFiles.Text>> launched = Parallel.byItem(
                cluster.topology().nodes(), node -> render(VerbatimFiles.asLaunched(cluster.topology()), node));
        cluster.clients().follow(today);
        if (cluster.topology().agents().stream().noneMatch(today::areUsers)) {
            return;
        }
        procedure.step("start the agents again with today's files as they are written", () -> {
            // An agent remembers for 30 s that its token was refused.
            if (cluster.topology().hasConsul() && today.hasAcls(Agent.CONSUL)) {
                new ConsulControl(cluster, cluster.machines(), cluster.credentials()).createMissingTokens();
            }
            Parallel.forEach(cluster.machines().all(), machine -> {
                stopAndForget(machine, today);
                replace(
                        machine,
                        launched.getOrDefault(machine.node(), Map.of()),
                        render(today, machine.node()),
                        any -> true);
                machine.run(
                        LIMIT,
                        "cannot restart the tasks' proxy",
                        List.of("sh", "-c", "[ ! -d /etc/service/plain-api ] || sv term /etc/service/plain-api"));
            });
            cluster.systems().all().forEach(this::start);
            cluster.readiness().check().recover(Procedure.LIMIT);
        });
    }

    private void stopAndForget(Machine machine, VerbatimFiles today) {
        for (Agent agent : cluster.topology().agents()) {
            if (machine.node().runs(agent)) {
                machine.services().killAndKeepDown(Service.of(agent));
                cluster.reports().forget(machine.node(), agent);
                String folder = "/var/lib/" + agent.label();
                // Consul keeps with each service the token that has registered it.
                String forget = today.movesServerPorts(agent)
                        ? "find " + folder + " -mindepth 1 ! -path " + ClientDisk.FOLDER + " -delete"
                        : "rm -rf " + keyrings(agent) + " " + folder + "/services " + folder + "/checks";
                if (today.areUsers(agent)) {
                    machine.run(LIMIT, "cannot remove the keys of the launch", List.of("sh", "-c", forget));
                }
            }
        }
    }

    /** The files in which an agent keeps its gossip keys, as a pattern. They count more than its settings. */
    public static String keyrings(Agent agent) {
        return agent == Agent.CONSUL ? "/var/lib/consul/serf/*.keyring" : "/var/lib/nomad/server/serf.keyring";
    }

    /** Servers first, since a client that finds none waits long before it tries again. */
    private void start(AgentSystem system) {
        Parallel.forEach(
                system.servers(), node -> cluster.machines().of(node).services().start(system.service()));
        procedure.requireNone(
                system.agent().title() + "'s servers answer",
                () -> system.servers().stream()
                        .filter(server -> !system.answers(server))
                        .findFirst()
                        .map(server -> server.name() + " does not. "
                                + cluster.machines().of(server).endOfLog(system.service())));
        Runnable clients = () -> Parallel.forEach(
                system.agents(), node -> cluster.machines().of(node).services().start(system.service()));
        if (system.agent() == Agent.CONSUL) {
            clients.run();
        }
        procedure.require(system.agent().title() + " has a leader", () -> {
            system.leader(system.agent() == Agent.CONSUL ? system.agents() : system.servers());
            system.restoreTokens();
            return true;
        });
        if (system.agent() == Agent.NOMAD) {
            clients.run();
        }
    }

    /** From now on the cluster should have the ACLs and tokens of these files. */
    public void aimAt(VerbatimFiles files) {
        cluster.clients().follow(files);
    }

    /** Makes the operator's token and the agents' stand-ins exist, as far as the servers have ACLs by now. Safe to repeat. */
    public void createTokens(AgentSystem system) {
        try {
            if (cluster.credentials().areUsersFiles(system.agent())) {
                system.restoreTokens();
            }
        } catch (ClientException notYet) {
            // Only a leader with ACLs can.
        }
    }

    /**
     * Gives an agent other files and another version for its next start. It checks and restarts nothing. An older version does not start with
     * the data of a newer one.
     *
     * @param from the files that the agent has now
     */
    public void prepare(NodeSpec node, Agent agent, VerbatimFiles from, VerbatimFiles to) {
        Machine machine = cluster.machines().of(node);
        String version = to.topology().versions(to.topology().node(node.name())).of(agent);
        if (!version.equals(cluster.topology().versions(node).of(agent))) {
            cluster.provisioner().place().require(Capability.UPGRADES);
            machine.install(agent, version);
            machine.write(
                    MachineFiles.upgrade(
                                    agent,
                                    version,
                                    path -> machine.run(LIMIT, "cannot read " + path, List.of("cat", path)))
                            .stream()
                            .filter(file -> file.path().equals(NodeFiles.ENVIRONMENT))
                            .toList());
            cluster.currentTopology().recordUpgrade(node, agent, version);
        }
        replace(
                machine,
                render(from, node),
                render(to, node),
                path -> path.startsWith("/etc/" + agent.label() + ".d/")
                        || path.equals(NodeFiles.startScript(agent))
                        || (agent == Agent.NOMAD && path.endsWith("/host-volumes")));
    }

    /**
     * Restarts an agent of a cluster that may not work, and waits only until it answers.
     *
     * @throws NotReadyException if it does not
     */
    public void restart(NodeSpec node, Agent agent) {
        cluster.shell(node)
                .asCommand(
                        "sv restart /etc/service/" + agent.label(),
                        new AgentRestart(
                                cluster,
                                cluster.directory(),
                                cluster.machines(),
                                cluster.outages(),
                                cluster.credentials(),
                                cluster.reports(),
                                cluster.systems(),
                                cluster.procedure(),
                                node,
                                agent,
                                AgentRestart.START_LIMIT)::runWithoutCatchingUp);
    }

    /** Writes only those that differ, since the needs of jobs may have added to the others. */
    private void replace(
            Machine machine,
            Map<String, NodeFiles.Text> old,
            Map<String, NodeFiles.Text> next,
            Predicate<String> isMeant) {
        cluster.operations().noteLastingChange("rehearse");
        List<String> remove = new ArrayList<>(List.of("rm", "-f"));
        old.keySet().stream()
                .filter(isMeant)
                .filter(path -> !next.containsKey(path))
                .forEach(remove::add);
        machine.run(LIMIT, "cannot remove the agent's old files", remove);
        List<MachineFile> changed = next.entrySet().stream()
                .filter(file -> isMeant.test(file.getKey()) && !file.getValue().equals(old.get(file.getKey())))
                .map(file -> new MachineFile(
                        file.getKey(),
                        file.getValue().content(),
                        file.getValue().mode()))
                .toList();
        if (!changed.isEmpty()) {
            machine.write(changed);
        }
    }

    private Map<String, NodeFiles.Text> render(VerbatimFiles files, NodeSpec node) {
        return files.render(node, addresses, new NodeFiles.Secrets() {
            @Override
            public String gossipKey(Agent whose) {
                return cluster.directory().readGossipKey(whose).orElseThrow();
            }

            @Override
            public String token(String name) {
                return cluster.credentials().token(name);
            }
        });
    }
}
