package io.nonet.cluster;

import io.nonet.topology.Addresses;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.config.MachineFile;
import io.nonet.topology.config.MachineFiles;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives an agent other files and another version for its next start, as {@link Cluster#prepareRestart} describes. */
record NextStart(Cluster cluster, NodeSpec node, Agent agent, Addresses addresses) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    static NextStart of(Cluster cluster, NodeSpec node, Agent agent) {
        Map<String, String> addresses = new HashMap<>();
        cluster.machines().forEach(machine -> addresses.put(machine.node().name(), machine.address()));
        // No file of an agent has the subnet, so any around the addresses will do.
        Subnet around = Subnet.parse(cluster.machine(node).address().replaceFirst("\\d+\\.\\d+$", "0.0/16"));
        return new NextStart(cluster, node, agent, new Addresses(around, addresses));
    }

    void prepare(Topology from, Topology to) {
        Machine machine = cluster.machine(node);
        Map<String, NodeFiles.Text> old = files(from);
        Map<String, NodeFiles.Text> next = files(to);
        String version = to.versions(to.node(node.name())).of(agent);
        if (!version.equals(cluster.topology().versions(node).of(agent))) {
            cluster.place().require(Capability.UPGRADES);
            machine.install(agent, version);
            machine.write(MachineFiles.upgrade(
                    agent, version, path -> machine.run(LIMIT, "cannot read " + path, List.of("cat", path))));
            cluster.recordUpgrade(node, agent, version);
        }
        List<String> remove = new ArrayList<>(List.of("rm", "-f"));
        old.keySet().stream().filter(path -> !next.containsKey(path)).forEach(remove::add);
        machine.run(LIMIT, "cannot remove the agent's old files", remove);
        // Only those that differ, since a trial may have added to the others.
        next.entrySet().stream()
                .filter(file -> !file.getValue().equals(old.get(file.getKey())))
                .forEach(file -> machine.write(List.of(new MachineFile(
                        file.getKey(),
                        file.getValue().content(),
                        file.getValue().mode()))));
    }

    private Map<String, NodeFiles.Text> files(Topology topology) {
        Map<String, NodeFiles.Text> files = new HashMap<>(
                NodeFiles.render(topology, topology.node(node.name()), addresses, new NodeFiles.Secrets() {
                    @Override
                    public String gossipKey(Agent whose) {
                        return cluster.directory().readGossipKey(whose).orElseThrow();
                    }

                    @Override
                    public String token(String name) {
                        return cluster.token(name);
                    }
                }));
        files.keySet()
                .removeIf(path -> !path.startsWith("/etc/" + agent.label() + ".d/")
                        && !(agent == Agent.NOMAD && path.endsWith("/host-volumes")));
        return files;
    }
}
