package io.nonet.cli.internal.test;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.cli.internal.test.UpgradeOptions.Upgrades;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.Needs;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.ComponentNames;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.versions.internal.Release;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The cluster to launch for a scenario. Most scenarios count on certain nodes, and their jobs name a datacenter and clients. They get only
 * the versions and the agents' configuration of a topology file, and the behaviour of {@code --like}.
 *
 * @param upgrades empty unless it is one of {@link UpgradeOptions#SCENARIOS}
 * @param words the options that lead to the same plan
 */
record ScenarioPlan(Topology topology, Optional<Upgrades> upgrades, List<String> words) {
    /**
     * Makes the plan. Tells the user if the file describes other nodes than the scenario gets, and which versions an upgrade has.
     *
     * @throws RuntimeException with exit code 64 if the options do not fit the scenario
     * @throws io.nonet.cluster.EnvironmentUnusableException if the versions are not supported
     */
    static ScenarioPlan of(
            ScenarioDescription scenario, TopologyChoice options, UpgradeOptions upgrade, CliContext context) {
        if (!UpgradeOptions.SCENARIOS.contains(scenario.name())) {
            Topology topology = topology(scenario, options, context);
            scenario.requireVersions(topology);
            return new ScenarioPlan(topology, Optional.empty(), options.words(topology));
        }
        if (options.binaries().isPresent()) {
            throw WrongSettingException.wrong(
                    TopologyKeys.BINARIES,
                    "expected without scenario " + scenario.name() + ", which upgrades between released versions");
        }
        Upgrades upgrades = upgrade.choose(topology(scenario, options, context), options, context);
        context.terminal().say("nonet: " + scenario.name() + ": " + upgrades.text());
        List<String> words = Stream.concat(options.words(upgrades.before()).stream(), upgrades.words().stream())
                .toList();
        return new ScenarioPlan(upgrades.before(), Optional.of(upgrades), words);
    }

    /** The topologies whose machine images the scenario needs. */
    Stream<Topology> images() {
        return Stream.concat(Stream.of(topology), upgrades.stream().flatMap(Upgrades::sources));
    }

    Stream<String> warnings() {
        return Stream.concat(
                Release.warnings(topology).stream(), upgrades.stream().flatMap(Upgrades::warnings));
    }

    private static Topology topology(ScenarioDescription scenario, TopologyChoice options, CliContext context) {
        Optional<Topology> file = options.inFile();
        if (options.choosesLayout()) {
            Topology chosen = options.temporary(scenario.topology().name());
            if (chosen.like().isPresent()) {
                return like(chosen, scenario, options, context);
            }
            List<String> lacks = scenario.lacks(chosen);
            if (lacks.isEmpty()) {
                return withOwnSettings(chosen, scenario.topology(), options);
            }
            if (!options.nodeWords().isEmpty()) {
                throw misfit(scenario, String.join(" ", options.nodeWords()), lacks);
            }
        } else if (file.filter(found -> runsOn(scenario, found)).isPresent()) {
            return options.temporary(scenario.topology().name());
        }
        file.map(ScenarioPlan::shape)
                .filter(shape ->
                        !shape.equals(shape(Topology.nineNodes())) && !shape.equals(shape(scenario.topology())))
                .ifPresent(shape -> context.terminal()
                        .say("nonet: scenario " + scenario.name()
                                + " needs its own nodes; it gets only the versions and the configuration of "
                                + options.fileName().orElseThrow()));
        return options.applyTo(scenario.topology());
    }

    /** The user's cluster, with more clients if that is all it lacks. Otherwise the scenario's own nodes, with the user's behaviour. */
    private static Topology like(
            Topology chosen, ScenarioDescription scenario, TopologyChoice options, CliContext context) {
        String folder = AgentProfiles.of(chosen).orElseThrow().folder();
        Topology own = scenario.topology();
        Needs needs = scenario.test().getAnnotation(Needs.class);
        if (needs != null) {
            Topology grown = options.choosesNodes() ? chosen : withClients(chosen, needs.clients());
            if (scenario.lacks(grown).isEmpty()) {
                if (!grown.equals(chosen)) {
                    context.terminal()
                            .say("nonet: scenario " + scenario.name() + " needs " + needs.clients()
                                    + " Nomad clients; it gets more like "
                                    + chosen.nomadClients().get(0).name());
                }
                return withOwnSettings(grown, own, options);
            }
        }
        if (options.choosesNodes() || !chosen.hasConsul() || !chosen.hasNomad()) {
            List<String> lacks = scenario.lacks(chosen);
            throw misfit(
                    scenario,
                    options.nodeWords().isEmpty()
                            ? options.fileName().orElseThrow()
                            : String.join(" ", options.nodeWords()),
                    lacks.isEmpty() ? List.of("its own nodes") : lacks);
        }
        context.terminal()
                .say("nonet: scenario " + scenario.name()
                        + " needs its own nodes, datacenter and drivers; its agents get the behaviour of " + folder);
        return options.applyTo(withStatedDrivers(own));
    }

    /** Adds copies of the first client, if there is one, up to this number. */
    private static Topology withClients(Topology topology, int count) {
        List<NodeSpec> clients = topology.nomadClients();
        if (clients.isEmpty() || clients.size() >= count) {
            return topology;
        }
        List<String> taken = topology.nodes().stream().map(NodeSpec::name).toList();
        String role = Role.NOMAD_CLIENT.label();
        List<String> runs = topology.hasConsul() ? List.of(ComponentNames.CONSUL_CLIENT, role) : List.of(role);
        Stream<NodeSpec> copies = Stream.iterate(0, number -> number + 1)
                .map(number -> role + "-" + number)
                .filter(name -> !taken.contains(name))
                .limit(count - clients.size())
                .map(name -> new NodeSpec(name, runs, clients.get(0).client()));
        return topology.withNodes(
                Stream.concat(topology.nodes().stream(), copies).toList());
    }

    /** Clients without any setting would get the user's datacenters, pools and drivers. */
    private static Topology withStatedDrivers(Topology own) {
        var stated = new ClientSettings(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                own.drivers(),
                List.of(),
                List.of(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                false,
                List.of());
        return own.withNodes(own.nodes().stream()
                .map(node -> node.is(Role.NOMAD_CLIENT) ? new NodeSpec(node.name(), node.runs(), stated) : node)
                .toList());
    }

    private static EnvironmentUnusableException misfit(
            ScenarioDescription scenario, String choice, List<String> lacks) {
        return new EnvironmentUnusableException(
                "Scenario " + scenario.name() + " does not fit " + choice + ": it needs " + String.join(", and ", lacks)
                        + ".",
                "Run it without that; docs/scenarios.md lists the scenarios for each layout.");
    }

    /** The chosen nodes, with the ACLs and the mesh that the scenario asks for, and its versions where the user has chosen none. */
    private static Topology withOwnSettings(Topology chosen, Topology own, TopologyChoice options) {
        Topology.Builder builder =
                chosen.toBuilder().acl(chosen.acl() || own.acl()).connect(chosen.connect() || own.connect());
        chosen.agents().stream()
                .filter(agent -> !options.chooses(agent))
                .forEach(agent -> builder.version(agent, own.versions().of(agent)));
        return builder.build();
    }

    /** For a file that has only numbers of nodes. */
    private static boolean runsOn(ScenarioDescription scenario, Topology file) {
        return scenario.name().equals("leader-election")
                && file.consulServers().size() >= 3
                && file.nomadServers().size() >= 3;
    }

    private static List<Object> shape(Topology topology) {
        return List.of(
                topology.nodes(),
                topology.datacenter(),
                topology.region(),
                topology.drivers(),
                topology.raftMultiplier());
    }
}
