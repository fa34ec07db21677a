package io.nonet.cli.test;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.test.UpgradeOptions.Upgrades;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.ScenarioDescription;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.cluster.TopologyKeys;
import io.nonet.topology.Release;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster to launch for a scenario. Most scenarios count on certain nodes, and their jobs name a datacenter and clients. They get only
 * the versions and the agents' configuration of a topology file.
 *
 * @param upgrades empty unless it is one of {@link UpgradeOptions#SCENARIOS}
 * @param words the options that lead to the same plan
 */
record ScenarioPlan(Topology topology, Optional<Upgrades> upgrades, List<String> words) {
    /**
     * Makes the plan. Tells the user if the file describes other nodes than the scenario gets, and which versions an upgrade has.
     *
     * @param hasOwnJob whether the user gave a job file
     * @throws RuntimeException with exit code 64 if the options do not fit the scenario
     * @throws io.nonet.cluster.EnvironmentUnusableException if the versions are not supported
     */
    static ScenarioPlan of(
            ScenarioDescription scenario,
            TopologyChoice options,
            UpgradeOptions upgrade,
            boolean hasOwnJob,
            CliContext context) {
        if (!UpgradeOptions.SCENARIOS.contains(scenario.name())) {
            Topology topology = topology(scenario, options, hasOwnJob, context);
            scenario.requireVersions(topology);
            return new ScenarioPlan(topology, Optional.empty(), options.words(topology));
        }
        if (options.binaries().isPresent()) {
            throw TopologyKeys.BINARIES.wrong(
                    "expected without scenario " + scenario.name() + ", which upgrades between released versions");
        }
        Upgrades upgrades = upgrade.choose(topology(scenario, options, hasOwnJob, context), options, context);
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

    private static Topology topology(
            ScenarioDescription scenario, TopologyChoice options, boolean hasOwnJob, CliContext context) {
        Optional<Topology> file = options.inFile();
        if (options.choosesLayout()) {
            Topology chosen = options.temporary(scenario.topology().name());
            List<String> lacks = scenario.lacks(chosen);
            if (lacks.isEmpty()) {
                return withOwnSettings(chosen, scenario.topology(), options);
            }
            if (!options.nodeWords().isEmpty()) {
                throw new EnvironmentUnusableException(
                        "Scenario " + scenario.name() + " does not fit " + String.join(" ", options.nodeWords())
                                + ": it needs " + String.join(", and ", lacks) + ".",
                        "Run it without that; docs/scenarios.md lists the scenarios for each layout.");
            }
        } else if (file.filter(found -> runsOn(scenario, hasOwnJob, found)).isPresent()) {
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

    /** The chosen nodes, with the ACLs and the mesh that the scenario asks for, and its versions where the user has chosen none. */
    private static Topology withOwnSettings(Topology chosen, Topology own, TopologyChoice options) {
        TopologyBuilder builder =
                chosen.toBuilder().acl(chosen.acl() || own.acl()).connect(chosen.connect() || own.connect());
        chosen.agents().stream()
                .filter(agent -> !options.chooses(agent))
                .forEach(agent -> builder.version(agent, own.versions().of(agent)));
        return builder.build();
    }

    /** For a file that has only numbers of nodes. */
    private static boolean runsOn(ScenarioDescription scenario, boolean hasOwnJob, Topology file) {
        return switch (scenario.name()) {
            // It drains a client, so the job needs a second one.
            case ScenarioSettings.OWN_JOB -> hasOwnJob && file.nomadClients().size() >= 2;
            case "leader-election" ->
                file.consulServers().size() >= 3 && file.nomadServers().size() >= 3;
            default -> false;
        };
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
