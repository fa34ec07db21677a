package io.nonet.procedures.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.versions.internal.Release;
import io.nonet.topology.versions.internal.UpgradeRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Upgrades one agent after the other, as operators do it. */
final class RollingUpgrade {
    /** The time for the cluster to become ready before the first upgrade: an earlier upgrade may have just ended. */
    private static final Duration READY_BEFORE = Duration.ofSeconds(30);

    private final OperationCall call;
    private final RunningCluster cluster;
    private final Map<Agent, String> versions;
    private final List<String> words;

    RollingUpgrade(OperationCall call, Map<Agent, String> versions, List<String> words) {
        this.call = call;
        this.cluster = call.cluster();
        this.versions = new TreeMap<>(versions);
        this.words = words;
    }

    Topology run() {
        cluster.provisioner().place().require(Capability.UPGRADES);
        Topology before = cluster.topology();
        List<NodeSpec> chosen = call.nodesOrAll(words);
        Topology target = upgraded(before, chosen);
        VersionCheck.requireUpgradable(before, target);
        Stream.concat(Release.warnings(target).stream(), UpgradeRules.warnings(before, target).stream())
                .distinct()
                .forEach(call::warn);
        if (call.mayBuild()
                && before.nodes().stream()
                        .anyMatch(node -> !before.versions(node).equals(target.versions(node)))) {
            cluster.provisioner().prepare(target, call::note);
        }
        call.perhapsForced(() -> cluster.operations().asOne(operation(chosen), () -> {
            requireReady();
            cluster.systems().all().forEach(system -> upgrade(system, target));
        }));
        cluster.operations().awaitLeaders();
        call.result("Cluster " + cluster.name() + " runs " + Words.versions(cluster.topology()) + ".");
        return cluster.topology();
    }

    /** The topology in which the chosen nodes have the new versions. */
    private Topology upgraded(Topology topology, List<NodeSpec> chosen) {
        Topology upgraded = topology;
        for (Map.Entry<Agent, String> asked : versions.entrySet()) {
            Agent agent = asked.getKey();
            List<NodeSpec> running =
                    chosen.stream().filter(node -> node.runs(agent)).toList();
            if (running.isEmpty()) {
                throw new TopologyException("--" + agent.label(), "a node that runs " + agent.title(), "none")
                        .saying("none of these nodes runs " + agent.title() + ": " + Words.names(chosen));
            }
            for (NodeSpec node : running) {
                upgraded = upgraded.withUpgraded(node, agent, asked.getValue());
            }
        }
        return upgraded;
    }

    private UnfinishedOperation operation(List<NodeSpec> chosen) {
        List<String> subjects = new ArrayList<>();
        // By name: another server may lead when the rest is done.
        List<String> arguments = new ArrayList<>(
                words.isEmpty() ? words : chosen.stream().map(NodeSpec::name).toList());
        versions.forEach((agent, version) -> {
            chosen.stream()
                    .filter(node -> node.runs(agent))
                    .forEach(node -> subjects.add(node.name() + "/" + agent.label()));
            arguments.addAll(List.of("--" + agent.label(), version));
        });
        return UnfinishedOperation.of("upgrade", subjects, arguments);
    }

    private void requireReady() {
        if (call.isForced()) {
            return;
        }
        List<String> faults = cluster.directory().activeFaults();
        if (!faults.isEmpty() && !cluster.readiness().check().problems().isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + cluster.name() + " is not ready, and has active faults: " + String.join(", ", faults)
                            + ".",
                    "Heal them first: nonet heal --wait" + call.nameOption() + ". To go on anyway, add --force.");
        }
        cluster.readiness().check().recover(READY_BEFORE);
    }

    private void upgrade(AgentSystem system, Topology target) {
        Agent agent = system.agent();
        List<NodeSpec> left = new ArrayList<>(system.agents());
        // Asks the agents, too: if an upgrade was killed, the recorded version may not run yet.
        left.removeIf(node -> version(cluster.topology(), node, agent).equals(version(target, node, agent))
                && (!system.answers(node) || system.runsVersion(node, version(target, node, agent))));
        while (!left.isEmpty()) {
            NodeSpec node = call.isForced() ? system.inRollingOrder(left).get(0) : next(agent, left, system::leader);
            upgrade(system, node, version(target, node, agent));
            left.remove(node);
        }
    }

    private static String version(Topology topology, NodeSpec node, Agent agent) {
        return topology.versions(node).of(agent);
    }

    /** The node to upgrade next: servers come before clients, and the leader is the last server. */
    static NodeSpec next(Agent agent, List<NodeSpec> left, Supplier<NodeSpec> leader) {
        List<NodeSpec> first =
                left.stream().filter(node -> node.is(agent.servers())).toList();
        if (first.size() < 2) {
            return first.isEmpty() ? left.get(0) : first.get(0);
        }
        NodeSpec leading = leader.get();
        return first.stream().filter(node -> !node.equals(leading)).findFirst().orElseThrow();
    }

    private void upgrade(AgentSystem system, NodeSpec node, String version) {
        Agent agent = system.agent();
        String old = system.answers(node) ? system.version(node) : version(cluster.topology(), node, agent);
        call.step("%s: upgrading %s from %s to %s ...".formatted(node.name(), agent.title(), old, version));
        long start = cluster.timeline().nanos();
        call.indivisibly(() -> cluster.upgrade(node, agent, version));
        String done = node.name() + ": " + agent.title() + " " + version;
        if (call.isForced()) {
            call.awaitAsReadyAsPossible();
            call.result(done);
            return;
        }
        Optional<Duration> took = cluster.readiness()
                .check()
                .heal(OperationCall.RECOVERY)
                .map(wait -> cluster.timeline().since(start));
        call.result(done + ", " + OperationCall.readyAgain(took));
    }
}
