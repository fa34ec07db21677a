package io.nonet.cli.launch;

import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.NodeWords;
import io.nonet.cli.fault.FaultyCluster;
import io.nonet.cli.fault.Force;
import io.nonet.cli.fault.NoRepair;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Capability;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.SoleUse;
import io.nonet.cluster.UnfinishedOperation;
import io.nonet.cluster.VersionCheck;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Release;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.UpgradeRules;
import io.nonet.topology.Versions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "upgrade",
        header = "Upgrade Consul or Nomad on a running cluster.",
        description = {
            "Upgrades agents one by one: servers before clients, and the leader as the last server. After"
                    + " each it waits until the node's services pass their checks again, autopilot is healthy and the"
                    + " cluster is ready. Tasks keep running.",
            "Ctrl-C finishes the current node and stops; the same command continues with the others."
                    + " Downgrades, and upgrades that HashiCorp does not support, are refused."
        },
        footer = {
            "  ./nonet upgrade --nomad 1.6.3",
            "  ./nonet upgrade nomad-server --nomad 1.6.3",
            "  ./nonet upgrade consul-0 nomad-client-2 --consul 1.14.3 --name other"
        })
public final class UpgradeCommand extends ClusterCommand {
    /** The time for the cluster to become ready before the first upgrade: an earlier upgrade may have just ended. */
    private static final Duration READY_BEFORE = Duration.ofSeconds(30);

    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            completionCandidates = NodeWords.Candidates.class,
            description = NodeWords.HELP + " Default: all nodes.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--consul", paramLabel = "VERSION", description = "The new version of Consul.")
    private @Nullable String consul;

    @Option(names = "--nomad", paramLabel = "VERSION", description = "The new version of Nomad.")
    private @Nullable String nomad;

    @Mixin
    private Force force = new Force();

    @Mixin
    private NoRepair noRepair = new NoRepair();

    @Override
    public Integer call() {
        Map<Agent, String> versions = versions();
        Cluster cluster = FaultyCluster.find(context, name(), noRepair).cluster();
        cluster.place().require(Capability.UPGRADES);
        Topology before = cluster.topology();
        List<NodeSpec> chosen = nodes.isEmpty() ? before.nodes() : cluster.nodes(nodes.toArray(String[]::new));
        Topology after = upgraded(before, chosen, versions);
        VersionCheck.requireUpgradable(before, after);
        warn(Stream.concat(Release.warnings(after).stream(), UpgradeRules.warnings(before, after).stream())
                .distinct()
                .toList());
        if (before.nodes().stream().anyMatch(node -> !before.versions(node).equals(after.versions(node)))) {
            context.host().buildNonDefaultImages(after);
        }
        upgrade(cluster, chosen, after);
        return ExitCode.OK;
    }

    /** The new versions by agent, as given. */
    private Map<Agent, String> versions() {
        Map<Agent, String> versions = new TreeMap<>();
        Optional.ofNullable(consul).ifPresent(version -> versions.put(Agent.CONSUL, version));
        Optional.ofNullable(nomad).ifPresent(version -> versions.put(Agent.NOMAD, version));
        if (versions.isEmpty()) {
            throw wrong("expected --consul VERSION, --nomad VERSION or both");
        }
        versions.forEach((agent, version) -> {
            try {
                Versions.DEFAULT.with(agent, version);
            } catch (TopologyException e) {
                throw wrong("--" + agent.label() + ": expected " + e.expected() + ", found " + e.found());
            }
        });
        return versions;
    }

    /** The topology in which the chosen nodes have the new versions. */
    private Topology upgraded(Topology topology, List<NodeSpec> chosen, Map<Agent, String> versions) {
        Topology upgraded = topology;
        for (Map.Entry<Agent, String> asked : versions.entrySet()) {
            Agent agent = asked.getKey();
            List<NodeSpec> running =
                    chosen.stream().filter(node -> node.runs(agent)).toList();
            if (running.isEmpty()) {
                throw wrong("--" + agent.label() + ": none of these nodes runs " + agent.title() + ": "
                        + chosen.stream().map(NodeSpec::name).collect(Collectors.joining(", ")));
            }
            for (NodeSpec node : running) {
                upgraded = upgraded.withUpgraded(node, agent, asked.getValue());
            }
        }
        return upgraded;
    }

    /**
     * Upgrades one agent after the other, as operators do it. Returns once all agents run their new versions and the cluster is ready.
     *
     * @throws io.nonet.cluster.NotReadyException if the cluster is not ready before the first upgrade or after any, or if an agent does
     *     not start in the new version; the remaining agents are not upgraded then
     */
    private void upgrade(Cluster cluster, List<NodeSpec> chosen, Topology target) {
        SoleUse use = SoleUse.begin(cluster.directory());
        try (InterruptHandler handler = new InterruptHandler(signal -> interrupted(signal, cluster))) {
            force.run(cluster, () -> cluster.operations().asOne(operation(chosen), () -> {
                requireReady(cluster);
                cluster.systems().forEach(system -> upgrade(cluster, system, target, handler));
            }));
            cluster.operations().awaitLeaders();
        } finally {
            use.close();
        }
        terminal.print("Cluster " + cluster.name() + " runs " + HumanText.versions(cluster.topology()) + ".");
    }

    private UnfinishedOperation operation(List<NodeSpec> chosen) {
        List<String> subjects = new ArrayList<>();
        // By name: another server may lead when the rest is done.
        List<String> arguments = new ArrayList<>(
                nodes.isEmpty() ? nodes : chosen.stream().map(NodeSpec::name).toList());
        versions().forEach((agent, version) -> {
            chosen.stream()
                    .filter(node -> node.runs(agent))
                    .forEach(node -> subjects.add(node.name() + "/" + agent.label()));
            arguments.addAll(List.of("--" + agent.label(), version));
        });
        return UnfinishedOperation.of("upgrade", subjects, arguments);
    }

    private void requireReady(Cluster cluster) {
        if (force.isGiven()) {
            return;
        }
        List<String> faults = cluster.directory().activeFaults();
        if (!faults.isEmpty() && !cluster.readiness().problems().isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + name() + " is not ready, and has active faults: " + String.join(", ", faults) + ".",
                    "Heal them first: ./nonet heal --wait" + nameOption(name()) + ". To go on anyway, add --force.");
        }
        cluster.readiness().recover(READY_BEFORE);
    }

    private void upgrade(Cluster cluster, AgentSystem system, Topology target, InterruptHandler handler) {
        Agent agent = system.agent();
        List<NodeSpec> left = new ArrayList<>(system.agents());
        // Asks the agents, too: if an upgrade was killed, the recorded version may not run yet.
        left.removeIf(node -> version(cluster.topology(), node, agent).equals(version(target, node, agent))
                && (!system.answers(node) || system.runsVersion(node, version(target, node, agent))));
        while (!left.isEmpty()) {
            NodeSpec node = force.isGiven() ? system.inRollingOrder(left).get(0) : next(agent, left, system::leader);
            upgrade(cluster, node, system, target, handler);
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

    private void upgrade(
            Cluster cluster, NodeSpec node, AgentSystem system, Topology target, InterruptHandler handler) {
        Agent agent = system.agent();
        String version = version(target, node, agent);
        terminal.say("nonet: %s: upgrading %s from %s to %s ..."
                .formatted(
                        node.name(),
                        agent.title(),
                        system.answers(node) ? system.version(node) : version(cluster.topology(), node, agent),
                        version));
        long start = cluster.timeline().nanos();
        handler.step(() -> {
            cluster.upgrade(node, agent, version);
            return node;
        });
        if (force.isGiven()) {
            new FaultyCluster(context, cluster, Chaos.on(cluster)).awaitAsReadyAsPossible(true);
            terminal.print(node.name() + ": " + agent.title() + " " + version);
            return;
        }
        Optional<Duration> took = cluster.readiness()
                .heal(FaultyCluster.RECOVERY_LIMIT)
                .map(wait -> cluster.timeline().since(start));
        terminal.print("%s: %s %s, %s".formatted(node.name(), agent.title(), version, FaultyCluster.readyAgain(took)));
    }

    private void interrupted(InterruptHandler handler, Cluster cluster) {
        terminal.say("nonet: interrupted; finishing the node that is being upgraded ...");
        handler.awaitStep();
        terminal.say("nonet: cluster %s runs %s\n  Continue with: %s"
                .formatted(cluster.name(), HumanText.versions(cluster.topology()), typedCommandLine()));
    }
}
